/**
 * Rates and presents the results of a run. A {@code Row} compares one figure with its {@code Bound}s, and a
 * {@code CpuShareRow} shows which threads used the CPU time. {@code Report} prints the rows and writes them into the
 * docs, and {@code JsonResult} keeps every round. {@code OutageRow} and {@code OutageChart} present an outage. All of
 * this runs on the main thread.
 */
package io.github.raftns.bench.report;
