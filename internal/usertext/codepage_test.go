package usertext

import (
	"strings"
	"testing"
)

func encoded(t *testing.T, name, text string) []byte {
	b, err := lookup(name).NewEncoder().Bytes([]byte(text))
	if err != nil {
		t.Fatal(name, text, err)
	}
	return b
}

func TestCodePagesAreDetected(t *testing.T) {
	for name, texts := range map[string]string{
		"GBK":          "用户ID 借阅记录 图书馆读者的联系方式 渡轮航班，按天分区",
		"Big5":         "用戶ID 借閱紀錄 圖書館讀者的聯絡方式 許功蓋",
		"Shift_JIS":    "顧客ID 貸出履歴 図書館の利用者 ソート表",
		"EUC-JP":       "顧客ID 図書館の利用者",
		"EUC-KR":       "고객ID 대출이력 도서관이용자 연락처",
		"Windows-1252": "Größe Änderung don’t l’été OPERAÇÃO operação “quoted” £5 n°1 määrä",
	} {
		for word := range strings.FieldsSeq(texts) {
			want := "comment '" + word + "'"
			if got, guess := Text(encoded(t, name, want), ""); got != want || guess.Name != name {
				t.Errorf("%s in %s: got %s, %v", word, name, got, guess)
			}
		}
	}
}

func TestNamedCodePagesNeedNoGuess(t *testing.T) {
	for head, setting := range map[string]string{
		"#!/bin/python\n# -*- coding: cp936 -*-\n": "big5",
		"/*!40101 SET NAMES gbk */;":               "",
		"SET client_encoding = 'GBK';":             "",
		`<?xml version="1.0" encoding="GB2312"?>`:  "",
		"# coding: utf-8\n":                        "gbk",
	} {
		want := head + "鳜"
		for _, b := range [][]byte{encoded(t, "gbk", want), []byte(want)} {
			if got, guess := Text(b, setting); got != want || guess != (Guess{}) {
				t.Errorf("got %q, %v; want %q", got, guess, want)
			}
		}
	}
}
