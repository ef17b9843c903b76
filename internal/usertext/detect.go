package usertext

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// A codePage is one with two bytes for a character. These overlap, so a few words are valid in several, and only the
// frequency of their characters tells them apart. Detectors for web pages need more text than a comment has.
type codePage struct {
	name string
	// leads has the ranges of first bytes of its punctuation and its everyday characters, and minTrail is their lowest
	// second byte.
	leads    [][2]byte
	minTrail byte
	// frequent has the most frequent characters of its language, and those of words about data.
	frequent string
}

const (
	chinese = "的一是不了在有人中大上到要以生出就分成可主年同工能下子方多定行法所得部度家理小物加量制使本性合其天" +
		"日期名表字段用品金地址商客明月值型新更交易源目信息次序果件入收支付店售平均最始位公司市省城政姓手片提取查"
	japanese = "日本人年月時間名前番号表示情報商品顧客注文売上金額料数量合計集明細区分更新作成登録削除処理取得会社員" +
		"住所電話氏部店舗在庫単価運賃乗車対象開始終了出入力一覧管用者定別付"
)

var codePages = []codePage{
	{"GBK", [][2]byte{{0xa1, 0xa3}, {0xb0, 0xd7}}, 0xa1,
		chinese + "这为个国们来时对会发动说产过学经电现实点业务数据单订户额号码编类状态创间细费车销库计统总价员称账记录汇邮机区标识"},
	{"Big5", [][2]byte{{0xa1, 0xa1}, {0xa4, 0xc6}}, 0x40,
		chinese + "這為個國們來時對會發動說產過學經電現實點業務數據單訂戶額號碼編類狀態創間細費車銷庫計統總價員稱帳記錄資料郵機區標識"},
	{"Shift_JIS", [][2]byte{{0x81, 0x83}, {0x88, 0x98}}, 0x40, japanese},
	{"EUC-KR", [][2]byte{{0xa1, 0xa1}, {0xb0, 0xc8}}, 0xa1,
		"이다의는에을를하가고지한로기사서은도리자대시수인정일어아나구부상전적제주내보장소원성용여유경동화비계회관명" +
			"번호문객금액요품코드테블데터매출합월년름등록생세역량총별분류태목액입력조결과처운임승차거래판단집간날짜메"},
	{"EUC-JP", [][2]byte{{0xa1, 0xa5}, {0xb0, 0xcf}}, 0xa1, japanese},
}

const (
	// The scores of a character.
	frequentScore, everydayScore, rareScore, invalidScore = 3, 1, -2, -20
	// clearLead is by how much the score of a clear guess exceeds all others.
	clearLead = 6
	// sampleSize is how many characters beyond ASCII are scored.
	sampleSize = 2000
)

// detect returns the code page that a text fits best. That is Windows-1252 unless another has a positive score.
func detect(b []byte) Guess {
	name, best, second := "Windows-1252", 0, 0
	for _, page := range codePages {
		text, _ := decodeAs(page.name, b)
		score := page.score(text)
		second = max(second, min(score, best))
		if score > best {
			name, best = page.name, score
		}
	}
	return Guess{Name: name, Clear: best-second >= clearLead && best >= second+second/4}
}

// score returns how much a text that was decoded from the code page looks like its language.
func (p *codePage) score(text string) (score int) {
	encoder := lookup(p.name).NewEncoder()
	before, scored := ' ', 0
	for i, r := range text {
		if r >= utf8.RuneSelf {
			after, _ := utf8.DecodeRuneInString(text[i+utf8.RuneLen(r):])
			alone := before < utf8.RuneSelf && (after < utf8.RuneSelf || after == utf8.RuneError)
			encoded, _ := encoder.String(string(r)) // one that has no code is rare
			switch everyday := p.isEveryday(encoded); {
			case r == utf8.RuneError:
				score += invalidScore
			case !everyday:
				score += rareScore
			case alone && (unicode.IsLetter(before) || unicode.IsLetter(after)):
				// An accented Latin letter or a curly quote makes one character with the next letter of its word.
			case strings.ContainsRune(p.frequent, r) || unicode.In(r, unicode.Hiragana, unicode.Katakana):
				score += frequentScore
			case !alone:
				score += everydayScore
			}
			scored++
		}
		if scored == sampleSize {
			break
		}
		before = r
	}
	return score
}

func (p *codePage) isEveryday(encoded string) bool {
	for _, leads := range p.leads {
		if len(encoded) == 2 && leads[0] <= encoded[0] && encoded[0] <= leads[1] && encoded[1] >= p.minTrail {
			return true
		}
	}
	return false
}
