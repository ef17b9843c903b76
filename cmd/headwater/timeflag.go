package main

import (
	"flag"
	"time"

	"headwater/internal/usertime"
)

// timeFlag defines a flag for a time, which is zero by default.
func timeFlag(f *flag.FlagSet, name, usage string) *time.Time {
	return parsedTimeFlag(f, name, usage+"; for example, "+usertime.Forms, usertime.Parse)
}

// futureTimeFlag is like timeFlag, but a duration counts from now on.
func futureTimeFlag(f *flag.FlagSet, name, usage string) *time.Time {
	return parsedTimeFlag(f, name, usage+"; for example, "+usertime.FormsAhead, usertime.ParseAhead)
}

// endTimeFlag is like timeFlag, but a day means its end.
func endTimeFlag(f *flag.FlagSet, name, usage string) *time.Time {
	return parsedTimeFlag(f, name, usage+"; for example, "+usertime.Forms, func(text string, now time.Time) (time.Time, error) {
		if day, err := time.Parse(time.DateOnly, text); err == nil {
			return day.AddDate(0, 0, 1), nil
		}
		return usertime.Parse(text, now)
	})
}

func parsedTimeFlag(f *flag.FlagSet, name, usage string, parse func(text string, now time.Time) (time.Time, error)) *time.Time {
	value := new(time.Time)
	f.Func(name, usage, func(text string) (err error) {
		if text != "" { // a variable of a script may not be set
			*value, err = parse(text, time.Now())
		}
		return err
	})
	return value
}
