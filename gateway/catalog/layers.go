package catalog

import "slices"

// A Layering has the layers of the warehouse: the name of a preset, which the
// catalog does not interpret, or a list in the direction of the data.
type Layering struct {
	Preset string  `json:"preset,omitempty"`
	Layers []Layer `json:"layers,omitempty"`
}

// A Layer has the data stores whose names match one of its patterns.
type Layer struct {
	Name     string   `json:"name"`
	Patterns []string `json:"patterns"`
	// Optional is set if data may skip the layer.
	Optional bool `json:"optional,omitempty"`
}

const (
	layeringKey      = "layers"
	maxLayers        = 20
	maxLayerPatterns = 100
)

// SetLayers replaces the layering, or removes it if the new one is empty.
type SetLayers struct{ Layering }

func (SetLayers) kind() string { return "layers.set" }

func (c SetLayers) apply(d *draft) error {
	if c.Preset == "" && len(c.Layers) == 0 {
		removeEntry(d, &d.layerings, layeringKey)
		return nil
	}
	if err := c.check(); err != nil {
		return err
	}
	if c.Preset != "" {
		c.Layers = nil // as in a State that was restored
	}
	setDeepEntry(d, &d.layerings, layeringKey, c.Layering)
	return nil
}

func (l Layering) check() error {
	switch {
	case l.Preset != "" && len(l.Layers) > 0:
		return refused("set either a preset or layers, not both")
	case l.Preset != "":
		return checkIdentifier("preset", l.Preset)
	case len(l.Layers) < 2 || len(l.Layers) > maxLayers:
		return refused("there must be 2 to %d layers, not %d", maxLayers, len(l.Layers))
	}
	for i, layer := range l.Layers {
		if err := checkIdentifier("layer", layer.Name); err != nil {
			return err
		}
		if slices.ContainsFunc(l.Layers[:i], func(o Layer) bool { return o.Name == layer.Name }) {
			return refused("there are two layers %q", layer.Name)
		}
		if len(layer.Patterns) == 0 || len(layer.Patterns) > maxLayerPatterns {
			return refused("layer %q must have 1 to %d patterns", layer.Name, maxLayerPatterns)
		}
		for _, p := range layer.Patterns {
			if err := checkText("a pattern of layer "+layer.Name, p, 200); err != nil {
				return err
			}
		}
	}
	return nil
}

// Layering returns the layers of the warehouse, if they are set.
func (s *State) Layering() (Layering, bool) { return getRow(s.layerings, layeringKey) }
