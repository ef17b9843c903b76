package reports

import (
	"context"
	"fmt"
	"strconv"

	"headwater/analysis/layers"
	"headwater/analysis/report"
	"headwater/analysis/script"
	"headwater/graph/snapshot"
	"headwater/graph/view"
)

const autoPreset = "auto"

var (
	preset = Option{
		Name: "preset", Default: autoPreset, Choices: append([]string{autoPreset}, layers.PresetNames()...),
		Description: "The layers to check: ods, dbt or auto. Auto uses the layers in the Headwater catalog, or the matching preset if none are defined.",
	}
	maxChain  = limit("max-chain", 10, "The maximum number of steps in a chain of tables.")
	maxViews  = limit("max-views", 4, "The maximum number of views in a chain.")
	maxInputs = limit("max-inputs", 6, "The maximum number of inputs to a model.")
	maxLeaves = limit("max-leaves", 2, "The maximum number of leaves (data stores with nothing downstream) that a model may feed.")
)

func limit(name string, value int, description string) Option {
	return Option{Name: name, Description: description, Default: strconv.Itoa(value), Min: 1, Max: 1_000_000}
}

var layersReport = Definition{
	Name: "layers", Title: "Layers", Description: "Dependencies that go backward or skip a layer, redundant tables, and chains that are too long.",
	Options: []Option{preset, maxChain, maxViews, maxInputs, maxLeaves},
	Compute: func(ctx context.Context, in *Input) (*report.Report, error) {
		s, err := in.Snapshot(ctx)
		if err != nil {
			return nil, err
		}
		scheme, detected := in.scheme(s)
		r, err := layers.Check(ctx, s, layers.Options{
			Scheme: scheme, MaxChain: in.Number(maxChain), MaxViews: in.Number(maxViews), MaxInputs: in.Number(maxInputs), MaxLeaves: in.Number(maxLeaves),
			Definitions: func(stores []snapshot.Node) (map[snapshot.Node]layers.Definition, error) {
				return in.definitions(ctx, s, stores)
			},
		})
		if err == nil && detected {
			r.Notes = append(r.Notes, fmt.Sprintf("The layers %s were detected from table names. To define your "+
				"own, run `headwater admin layers set`.", scheme))
		}
		return r, err
	},
}

// scheme returns the layers to check, and whether they were detected.
func (in *Input) scheme(s *snapshot.Snapshot) (scheme layers.Scheme, detected bool) {
	set, _ := in.State.Layering()
	name := in.Option(preset)
	if name == autoPreset {
		name = set.Preset
	}
	if scheme, ok := layers.Preset(name); ok {
		return scheme, false
	}
	for _, l := range set.Layers {
		scheme = append(scheme, layers.Layer(l))
	}
	if scheme != nil {
		return scheme, false
	}
	scheme = layers.Detect(s)
	return scheme, scheme != nil
}

// definitions implements layers.Options.Definitions.
func (in *Input) definitions(ctx context.Context, s *snapshot.Snapshot, stores []snapshot.Node) (map[snapshot.Node]layers.Definition, error) {
	var defined, reporters []snapshot.Node
	for _, n := range stores {
		// The SQL of a task with several outputs may be that of another.
		if by := layers.Reporter(s, n); by == n || s.IsProcess(by) && len(s.Writes(by)) == 1 {
			defined, reporters = append(defined, n), append(reporters, by)
		}
	}
	read := func(batch []snapshot.Node, found map[snapshot.Node]*layers.Definition) error {
		var loader *script.Loader
		if err := in.Read(ctx, func(v view.View) ([]view.Gap, error) {
			loader = script.NewLoader(v, in.SQL)
			err := loader.Load(ctx, s.IDs(batch...))
			return loader.Gaps, err
		}); err != nil {
			return fmt.Errorf("SQL: %w", err)
		}
		for _, by := range batch {
			if text := loader.Text(s.ID(by)); text != "" && ctx.Err() == nil {
				if d, ok := layers.Define(text, loader.Dialect(s.ID(by))); ok {
					found[by] = &d
				}
			}
		}
		return ctx.Err()
	}
	found, err := in.service.sqlDefinitions.load(in, s, reporters, read)
	definitions := map[snapshot.Node]layers.Definition{}
	for i, n := range defined {
		if d := found[reporters[i]]; d != nil {
			definitions[n] = *d
		}
	}
	return definitions, err
}
