/**
 * Checks nodes under large topic tables, floods of registrations and many watchers. The group {@code scale} also runs
 * each benchmark briefly. None of these tests needs root.
 */
package io.github.raftns.e2e.scale;
