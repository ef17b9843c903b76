package shop

import (
	"encoding/json"
	"fmt"
	"time"
)

// The report with a deadline, which the night in [Night] puts at risk.
const (
	CashDeadline = "cash-position"
	CashTable    = "internal.report.cash_position"
	CashDue      = "06:00"
)

// A step is a task of the chain that leads to the report.
type step struct {
	name, owner, region string
	reads               []string
	writes              string
	minutes             int
	sql                 string
}

const (
	provider = "sftp://payments.example:22"
	lake     = "hive://metastore.shop.example:9083"
)

var cashChain = []step{
	{"finance_nightly.fetch_settlements", "team:payments", Lake, []string{"/settlements"}, "ods.settlements", 20, ""},
	{"finance_nightly.fetch_statements", "team:finance", Lake, []string{"/statements"}, "ods.bank_statements", 10, ""},
	{"finance_nightly.dwd_settlements", "team:payments", Lake, []string{"ods.settlements"}, "dwd.settlements", 35,
		"select payout_id, account, amount - fee as net_amount, dt from ods.settlements where status = 'paid'"},
	{"finance_nightly.dwd_payouts", "team:finance", Lake, []string{"dwd.settlements", "ods.bank_statements"}, "dwd.payouts", 50,
		"select s.account, s.net_amount, b.booked_at, s.dt from dwd.settlements s left join ods.bank_statements b on b.reference = s.payout_id"},
	{"finance_nightly.dws_cash", "team:finance", Lake, []string{"dwd.payouts"}, "dws.cash_by_account", 40,
		"select account, sum(net_amount) as balance, dt from dwd.payouts where booked_at is not null group by account, dt"},
	{"finance_reports.cash_position", "team:reporting", Reports, []string{"dws.cash_by_account"}, CashTable, 15, ""},
}

// nights is how many went well, and failing the index of the task that fails in the last.
const nights, failing = 9, 2

// Night returns the runs of the chain behind the report of the cash position: nine nights in which it was ready at about 04:40,
// and one in which a task has failed. The chain runs in the time zone whose clocks show between 04:30 and 05:30 at now.
func Night(now time.Time) (events []Event, timeZone string, err error) {
	tonight, timeZone := lastNight(now)
	for ago := nights; ago >= 0; ago-- {
		nominal := tonight.AddDate(0, 0, -ago)
		written := map[string]time.Time{"/settlements": nominal, "/statements": nominal}
		for i, s := range cashChain {
			start, ready := nominal, true
			for _, input := range s.reads {
				at, ok := written[input]
				if ready = ready && ok; at.After(start) {
					start = at
				}
			}
			if !ready {
				continue
			}
			start = start.Add(10 * time.Second)
			end, last := start.Add(time.Duration(s.minutes*57+int(pseudoRandom(s.name, fmt.Sprint(ago)))%(s.minutes*6))*time.Second), "COMPLETE"
			if ago == 0 && i == failing {
				end, last = start.Add(12*time.Minute), "FAIL"
			} else {
				written[s.writes] = end
			}
			for _, e := range []object{s.event("START", nominal, start, timeZone), s.event(last, nominal, end, timeZone)} {
				body, err := json.Marshal(e)
				if err != nil {
					return nil, "", err
				}
				events = append(events, Event{s.region, body})
			}
		}
	}
	return events, timeZone, nil
}

// lastNight returns the nominal time of the last night, and the name of its time zone.
func lastNight(now time.Time) (time.Time, string) {
	east := (5-now.UTC().Add(30*time.Minute).Hour()+36)%24 - 12
	zone := time.FixedZone("", east*3600)
	year, month, day := now.In(zone).Date()
	return time.Date(year, month, day, 2, 0, 0, 0, zone), fmt.Sprintf("Etc/GMT%+d", -east) // these names count westwards
}

// OtherSources returns what the repository and the query log report about the task that fails in [Night], each under a name of its own.
func OtherSources(now time.Time) (Request, error) {
	const file = "finance/settlements.sql"
	s := &cashChain[failing]
	tonight, _ := lastNight(now)
	body, err := json.Marshal([]object{
		{"task": object{
			"namespace": "shop-warehouse", "id": file, "file": file, "type": "sql", "owner": s.owner, "sql": s.statement(), "dialect": "hive",
			"database": object{"namespace": lake}, "description": "Paid settlements, net of fees.", "updatedAt": tonight.AddDate(0, 0, -nights-1),
		}},
		{"query": object{"namespace": lake, "user": "airflow", "statement": s.statement(), "time": tonight.AddDate(0, 0, -1).Add(30 * time.Minute)}},
	})
	return Request{s.region, "/api/v1/lineage/batch?wait=applied", "application/json", body}, err
}

func (s *step) statement() string { return "insert overwrite table " + s.writes + "\n" + s.sql }

func cashDataset(name string) object {
	switch {
	case name[0] == '/':
		return object{"namespace": provider, "name": name}
	case name == CashTable:
		return object{"namespace": Namespace, "name": name}
	}
	return object{"namespace": lake, "name": name}
}

func (s *step) event(state string, nominal, at time.Time, timeZone string) object {
	id := (&run{task: &task{engine: airflow, name: s.name}, nominal: nominal}).id()
	ofRun := object{
		"nominalTime": facet("1-0-1/NominalTimeRunFacet", object{"nominalStartTime": nominal.Format(time.RFC3339)}),
		"airflow":     object{"dag": object{"timetable": object{"expression": "0 2 * * *", "timezone": timeZone}}},
	}
	ofJob := object{
		"ownership": ownership("1-0-1/OwnershipJobFacet", s.owner),
		"jobType":   facet("2-0-3/JobTypeJobFacet", object{"processingType": batch, "integration": "SYNC", "jobType": "TASK"}),
	}
	if s.sql != "" {
		ofJob["jobType"].(object)["integration"] = "AIRFLOW"
		ofJob["sql"] = facet("1-1-0/SQLJobFacet", object{"query": s.statement(), "dialect": "hive"})
	}
	output := cashDataset(s.writes)
	output["facets"] = object{"ownership": ownership("1-0-1/OwnershipDatasetFacet", s.owner)}
	switch state {
	case "FAIL":
		ofRun["errorMessage"] = facet("1-0-1/ErrorMessageRunFacet", object{
			"message": `java.lang.NumberFormatException: For input string: "1.204,50"`, "programmingLanguage": "JAVA"})
	case "COMPLETE":
		partition := object{"dimensions": object{"dt": nominal.AddDate(0, 0, -1).Format(time.DateOnly)}}
		output["outputFacets"] = object{
			"outputStatistics": facet("1-0-2/OutputStatisticsOutputDatasetFacet", object{"rowCount": 4000 + pseudoRandom(id)%900}),
			"subset": facet("1-0-0/OutputSubsetOutputDatasetFacet", object{
				"outputCondition": object{"type": "partition", "partitions": []object{partition}}}),
		}
	}
	var inputs []object
	for _, name := range s.reads {
		inputs = append(inputs, cashDataset(name))
	}
	return object{
		"eventType": state, "eventTime": at.UTC().Format(time.RFC3339), "producer": producer, "schemaURL": specEvents + "RunEvent",
		"run": object{"runId": id, "facets": ofRun}, "job": object{"namespace": scheduler, "name": s.name, "facets": ofJob},
		"inputs": inputs, "outputs": []object{output},
	}
}
