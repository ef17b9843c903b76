// Package nebula is a store engine for graphs that outgrow one machine. It keeps the large rows of a region's graph
// (names, packed rows of flows, facts, records) in NebulaGraph 3.x.
//
// Open returns a Store: a pebble.Store whose directory holds the small rows and an index, and whose remote store, an
// engine, is in this package. NebulaGraph has no transactions over many rows, so the engine versions them: each batch
// has an ordinal, and a view ignores rows that later batches wrote. See engine for the protocol.
//
// The space is enough to rebuild the directory, and it has a model of the current graph for users of NebulaGraph's tools.
//
//	nebula.go      Store: opening, statistics
//	options.go     Options and URLs
//	engine.go      engine: the batch protocol
//	plan.go        planning which rows a batch writes, hides and deletes
//	batch.go       the net effect of a batch on rows
//	write.go       committing a batch; writer.go combines rows into statements
//	hidden.go      which rows are hidden from which snapshots
//	pinned.go      rows that a late deletion may remove
//	read.go        the rows of one snapshot
//	scan.go        reading edges and blobs in large portions; truncation.go shows that none are missing
//	cache.go       cache of packed rows
//	progress.go    the last batch of each writer in each partition
//	ownership.go   which directory may write: takeover, fencing, intents
//	journal.go     the directory's rows in the space, and their checkpoints
//	health.go      noticing lost writes and newer writers; redo.go repairs the former
//	model.go       the model's schema and rounds; modelupdate.go compares and writes its rows
//	modelqueue.go  which nodes of the model are stale
//	modelstate.go  the model's progress, and its recovery after failures and upgrades
//	modelinherit.go  continuing the model after a takeover
//	modeldrop.go   switching the model off
//	background.go  what runs beside the batches
//	migrate.go     spaces of layout 1
//	unpacked.go    spaces of layout 2
//	statements.go  tags, edge types, and forms of nGQL
//	rows.go        keys of rows and IDs of vertices
//	schema.go      creating and checking spaces and schemas
//	drop.go        dropping a space
//	pool.go        sessions; host.go watches each graphd
//	run.go         running a statement, retries
//	session.go     one session; sessionlist.go records them for the next process
//	errors.go, params.go, quote.go  errors, parameters and literals of nGQL
//
// DESIGN.md gives the reasons for this design.
package nebula
