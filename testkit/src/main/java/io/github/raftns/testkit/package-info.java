/**
 * Provides what the tests of every module and the lab in {@code bench} share: ports that no other test uses, remoting
 * frames and registrations written without the code under test, and captured logs. It depends on no other module and is
 * not shipped with a node.
 */
package io.github.raftns.testkit;
