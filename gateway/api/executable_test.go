package api

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"reflect"
	"strings"
	"testing"

	"github.com/99designs/gqlgen/graphql"
	"github.com/99designs/gqlgen/graphql/handler"
	"github.com/99designs/gqlgen/graphql/handler/extension"
	"github.com/99designs/gqlgen/graphql/handler/transport"

	impl "headwater/gateway/internal/api"
	"headwater/graph"
)

// resolvers are those of another program. It implements some methods.
type resolvers struct {
	QueryResolver
	MutationResolver
}

func (r resolvers) Query() QueryResolver               { return r }
func (r resolvers) Mutation() MutationResolver         { return r }
func (r resolvers) Subscription() SubscriptionResolver { return r }

func (resolvers) Overview(_ context.Context, by GroupBy, open []string, limit int) (*Overview, error) {
	return &Overview{Groups: []*NodeGroup{{Name: by.String() + " " + strings.Join(open, " "), Count: limit}}}, nil
}

func (resolvers) Regions(context.Context) ([]*Region, error) { return nil, errors.New("no regions") }

func (resolvers) DeleteNode(ctx context.Context, of NodeRef) (*Receipt, error) {
	other, err := UnmarshalNodeRef(ctx, map[string]any{"name": "other"})
	if err != nil {
		return nil, err
	}
	return &Receipt{Position: *of.Name + " " + *other.Name}, nil
}

func (resolvers) Changes(context.Context, NodeRef, graph.Direction, graph.Granularity, int, []graph.Kinds, *LineageFilter,
	int) (<-chan *Change, error) {
	changes := make(chan *Change, 1)
	changes <- &Change{Revision: "eu@7"}
	close(changes)
	return changes, nil
}

func newServer(config Config) *handler.Server {
	config.Resolvers = resolvers{}
	s := handler.New(NewExecutableSchema(config))
	s.AddTransport(transport.SSE{})
	s.AddTransport(transport.POST{})
	return s
}

func wantAnswer(t *testing.T, s http.Handler, query, want string) {
	t.Helper()
	body, _ := json.Marshal(map[string]string{"query": query})
	r := httptest.NewRequest(http.MethodPost, "/", strings.NewReader(string(body)))
	r.Header.Set("Content-Type", "application/json")
	if strings.HasPrefix(query, "subscription") {
		r.Header.Set("Accept", "text/event-stream")
	}
	w := httptest.NewRecorder()
	s.ServeHTTP(w, r)
	if !strings.Contains(w.Body.String(), want) {
		t.Errorf("%s\ngot  %s\nwant %s", query, w.Body, want)
	}
}

func TestOwnResolvers(t *testing.T) {
	s := newServer(Config{})
	for query, want := range map[string]string{
		`{ overview(by: OWNER, open: ["a"], limit: 7) { groups { name count } } }`: `[{"name":"OWNER a","count":7}]`,
		`{ regions { name } }`: `"no regions"`,
		`mutation { deleteNode(of: {name: "t"}) { position } }`:  `"t other"`,
		`subscription { changes(of: {name: "t"}) { revision } }`: `"eu@7"`,
		`{ reports { name } }`: `Query.reports has no method in QueryResolver`,
	} {
		wantAnswer(t, s, query, want)
	}
}

func TestOwnMiddlewareSurroundsResolvers(t *testing.T) {
	s := newServer(Config{})
	s.AroundFields(func(ctx context.Context, next graphql.Resolver) (any, error) {
		v, err := next(ctx)
		if o, ok := v.(*Overview); ok {
			o.Complete = true
		}
		return v, err
	})
	wantAnswer(t, s, `{ overview { complete } }`, `"complete":true`)
}

func TestOwnComplexity(t *testing.T) {
	var config Config
	config.Complexity.Query.Overview = func(child int, _ GroupBy, _ []string, limit int) int { return child * limit }
	s := newServer(config)
	s.Use(extension.FixedComplexityLimit(10))
	wantAnswer(t, s, `{ overview(limit: 10) { complete } }`, `"complete":false`)
	wantAnswer(t, s, `{ overview(limit: 11) { complete } }`, `complexity 11`)
}

func TestLaterArgumentIsNotIgnored(t *testing.T) {
	// The test pretends that limit is newer than the method.
	defer func(was string) { releasedArguments["Query.overview"] = was }(releasedArguments["Query.overview"])
	releasedArguments["Query.overview"] = "by open"
	wantAnswer(t, newServer(Config{}), `{ overview(limit: 7) { complete } }`, "does not take the argument limit")
}

// TestReleasedTypesFitTheSchema checks what the compiler cannot, since methods and functions are called by reflection.
func TestReleasedTypesFitTheSchema(t *testing.T) {
	schema := NewExecutableSchema(Config{}).Schema()
	check := func(object, goName string, function reflect.Type) {
		for _, f := range schema.Types[object].Fields {
			if !strings.EqualFold(f.Name, goName) {
				continue
			}
			field := object + "." + f.Name
			args, err := impl.ParseArguments(t.Context(), field, nil)
			names := strings.Fields(releasedArguments[field])
			if err != nil || function.NumIn() != 1+len(names) {
				t.Fatalf("%s: %v takes %q: %v", field, function, names, err)
			}
			for i, name := range names {
				if got := reflect.TypeOf(args[name]); got != function.In(1+i) {
					t.Errorf("%s: the argument %s is a %v, but was released as %v", field, name, got, function.In(1+i))
				}
			}
			return
		}
		t.Errorf("%s has no field for %s", object, goName)
	}
	for root := range reflect.TypeFor[ResolverRoot]().Methods() {
		current, _ := reflect.TypeFor[impl.ResolverRoot]().MethodByName(root.Name)
		for m := range root.Type.Out(0).Methods() {
			check(root.Name, m.Name, m.Type)
			if now, ok := current.Type.Out(0).MethodByName(m.Name); !ok || now.Type.Out(0) != m.Type.Out(0) {
				t.Errorf("the executor does not expect a %v of %s.%s", m.Type.Out(0), root.Name, m.Name)
			}
		}
	}
	for name := range schema.Types {
		object, ok := reflect.TypeFor[ComplexityRoot]().FieldByNameFunc(func(s string) bool { return strings.EqualFold(s, name) })
		if !ok {
			continue // it is newer, or has no fields
		}
		for f := range object.Type.Fields() {
			check(name, f.Name, f.Type)
		}
	}
}
