package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.command.Command;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.rpc.model.Term;

/** Holds a log entry, its outcome, and the view before and after it. */
record CommittedEntry(Term term, Command command, Outcome outcome, RouteView before, RouteView after) {}
