package demo

import (
	"context"

	"headwater/gateway/catalog"
)

// addTags makes the tag pii, which the shop's producers report, follow the data, and gives what leaves the company the lowest
// level. A folder from an earlier start keeps the tags that it has.
func (p *Platform) addTags(ctx context.Context) error {
	if state, _ := p.Gateways[0].Gateway.Catalog.Now(); state.GovernsTags() {
		return nil
	}
	return p.change(ctx, []catalog.Change{
		catalog.SetTagDefinition{TagDefinition: catalog.TagDefinition{Name: "pii", Level: "confidential", Why: "personal data"}},
		catalog.SetTagRules{Rules: []catalog.TagRule{{Name: "exports", Tag: "public", Match: catalog.Pattern{Namespace: "s3://shop-exports"}}}},
	})
}
