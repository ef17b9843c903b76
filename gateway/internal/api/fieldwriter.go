package api

// This file has the functions that the writers in writers_generated.go are composed of. Those called write… return the
// writer of a field. The others return functions that write a value.

import (
	"context"
	"iter"

	"github.com/99designs/gqlgen/graphql"

	"headwater/graph/view"
)

// writeField returns the writer of a field whose value get returns.
func writeField[T, V any](f graphql.CollectedField, get func(T) V, write func(*jsonWriter, V)) fieldWriter[T] {
	return func(w *jsonWriter, object T) {
		w.enterField(f.Field)
		write(w, get(object))
		w.leave()
	}
}

// writeMemoized is writeField for a field whose value depends only on the key if ok is true. It writes the value once
// for each key and then copies the text.
func writeMemoized[T any, K comparable, V any](f graphql.CollectedField, key func(T) (key K, ok bool), get func(T) V,
	write func(*jsonWriter, V)) fieldWriter[T] {
	texts := map[K]string{}
	writeValue := writeField(f, get, write)
	return func(w *jsonWriter, object T) {
		k, ok := key(object)
		if !ok {
			writeValue(w, object)
			return
		}
		text, found := texts[k]
		if !found {
			start := len(w.buf)
			writeValue(w, object)
			texts[k] = string(w.buf[start:])
			return
		}
		w.raw(text)
	}
}

// writeLoaded returns the writer of a field whose value get loads.
func writeLoaded[T, V any](ctx context.Context, f graphql.CollectedField, get func(T, context.Context) (V, error),
	write func(*jsonWriter, V)) fieldWriter[T] {
	return func(w *jsonWriter, object T) {
		w.enterField(f.Field)
		ctx := w.fieldContext(ctx)
		if v, err := get(object, ctx); err != nil {
			w.fail(ctx, err)
		} else {
			write(w, v)
		}
		w.leave()
	}
}

// writeChecked is writeLoaded for a field that needs no context, which costs an allocation for each step of the path.
func writeChecked[T, V any](ctx context.Context, f graphql.CollectedField, get func(T) (V, error),
	write func(*jsonWriter, V)) fieldWriter[T] {
	return func(w *jsonWriter, object T) {
		w.enterField(f.Field)
		if v, err := get(object); err != nil {
			w.fail(w.fieldContext(ctx), err)
		} else {
			write(w, v)
		}
		w.leave()
	}
}

// writeBuffered returns the writer of a field whose value is a node that can be built in a buffer.
func writeBuffered[T any](f graphql.CollectedField, get func(T, *nodeBuffer) node,
	write func(*jsonWriter, node)) fieldWriter[T] {
	buffer := new(nodeBuffer)
	writeNode := writeField(f, func(object T) node { return get(object, buffer) }, write)
	if _, caches := any(*new(T)).(cachingObject); !caches {
		return writeNode
	}
	return func(w *jsonWriter, object T) {
		cache, start := any(object).(cachingObject), len(w.buf)
		if json := cache.cachedJSON(); json != "" {
			w.raw(json)
			return
		}
		writeNode(w, object)
		cache.cacheJSON(w.buf[start:])
	}
}

// A cachingObject may have the JSON of its node from an earlier answer.
type cachingObject interface {
	// cachedJSON returns it, or an empty string. In that case cacheJSON is called with what has been written.
	cachedJSON() string
	cacheJSON(json []byte)
}

// orNull returns a writer that writes null where write fails.
func orNull[T any](write fieldWriter[T]) fieldWriter[T] {
	return func(w *jsonWriter, object T) { w.nullable(func() { write(w, object) }) }
}

// interfaceOrNull is pointerOrNull for an interface.
func interfaceOrNull[T any](write func(*jsonWriter, T)) func(*jsonWriter, T) {
	return func(w *jsonWriter, v T) {
		if any(v) == nil {
			w.null()
		} else {
			write(w, v)
		}
	}
}

// pointerOrNull returns a function that writes null for nil.
func pointerOrNull[T any](write func(*jsonWriter, *T)) func(*jsonWriter, *T) {
	return func(w *jsonWriter, v *T) {
		if v == nil {
			w.null()
		} else {
			write(w, v)
		}
	}
}

// each returns a function that writes a list.
func each[T any](write func(*jsonWriter, T)) func(*jsonWriter, []T) {
	return func(w *jsonWriter, list []T) {
		w.byte('[')
		for i, v := range list {
			w.enterElement(i)
			write(w, v)
			w.leave()
		}
		w.byte(']')
	}
}

// eachPointer returns a function that writes a list of structs.
func eachPointer[T any](write func(*jsonWriter, *T)) func(*jsonWriter, []T) {
	return func(w *jsonWriter, list []T) {
		w.byte('[')
		for i := range list {
			w.enterElement(i)
			write(w, &list[i])
			w.leave()
		}
		w.byte(']')
	}
}

// eachOf returns a function that writes the elements of a sequence.
func eachOf[T any](write func(*jsonWriter, T)) func(*jsonWriter, iter.Seq[T]) {
	return func(w *jsonWriter, elements iter.Seq[T]) {
		w.byte('[')
		i := 0
		for v := range elements {
			w.enterElement(i)
			write(w, v)
			w.leave()
			i++
		}
		w.byte(']')
	}
}

// A relation loads the nodes that a field leads to, for all nodes of a list at once.
type relation[T node] func(T, context.Context) (*relatedNodes, error)

// A relationCache keeps the result of a relation for the last list, because the nodes of a list are written one after
// the other.
type relationCache[T node] struct {
	load    relation[T]
	list    *nodeList
	related *relatedNodes
}

// get returns the related nodes for the list of a node. If loading them fails, it reports the error and returns nil.
func (c *relationCache[T]) get(ctx context.Context, w *jsonWriter, from T) *relatedNodes {
	if list := from.listed().list; c.list != list {
		ctx = w.fieldContext(ctx)
		related, err := c.load(from, ctx)
		if err != nil {
			w.fail(ctx, err)
			return nil
		}
		c.list, c.related = list, related
	}
	return c.related
}

// writeRelated returns the writer of a field that is a list of related nodes.
func writeRelated[T node, N any, P nodePointer[N]](ctx context.Context, f graphql.CollectedField, load relation[T],
	object objectWriter[P]) fieldWriter[T] {
	cache, next, buffer := &relationCache[T]{load: load}, P(new(N)), new(view.Node)
	return func(w *jsonWriter, from T) {
		w.enterField(f.Field)
		if related := cache.get(ctx, w, from); related != nil {
			w.byte('[')
			for i, id := range related.idsOf[from.listed().Node.ID] {
				w.enterElement(i)
				next.set(related.get(id, buffer))
				object.write(w, next)
				w.leave()
			}
			w.byte(']')
		}
		w.leave()
	}
}

// writeRelatedOne returns the writer of a field that is one related node, or null if there is none.
func writeRelatedOne[T node, N any, P nodePointer[N]](ctx context.Context, f graphql.CollectedField, load relation[T],
	object objectWriter[P]) fieldWriter[T] {
	cache, next, buffer := &relationCache[T]{load: load}, P(new(N)), new(view.Node)
	return func(w *jsonWriter, from T) {
		w.enterField(f.Field)
		if related := cache.get(ctx, w, from); related != nil {
			if ids := related.idsOf[from.listed().Node.ID]; len(ids) > 0 {
				next.set(related.get(ids[0], buffer))
				object.write(w, next)
			} else {
				w.null()
			}
		}
		w.leave()
	}
}
