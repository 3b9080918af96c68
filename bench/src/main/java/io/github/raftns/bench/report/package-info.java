/**
 * Writes out the results of a {@code Comparison}. {@code Report} prints Markdown tables ({@code TableText}) and writes
 * them into the docs, with JSON ({@code JsonResult}) and a chart ({@code LatencyChart}). It runs on the main thread.
 */
package io.github.raftns.bench.report;
