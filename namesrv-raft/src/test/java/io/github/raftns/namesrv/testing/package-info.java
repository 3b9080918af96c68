/**
 * Provides the fakes, builders and contract tests that tests of several packages share. Most fakes are for one thread,
 * and each says so.
 */
package io.github.raftns.namesrv.testing;
