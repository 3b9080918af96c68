/**
 * Lets the first node of a cluster take a stock NameServer's address without giving a wrong answer. The node has no
 * routes until the brokers next register, so until then it relays lookups to the stock servers that remain. Only
 * key-value items and wipes are copied into the replicated state: routes come from the brokers themselves, because a
 * stock server does not reveal all that they report.
 *
 * <p>{@link Takeover} runs on the thread {@code raftns-takeover}, which may block, and decides when the relaying ends.
 * {@link StockRelay} runs on the event loops.
 */
package io.github.raftns.namesrv.server.takeover;
