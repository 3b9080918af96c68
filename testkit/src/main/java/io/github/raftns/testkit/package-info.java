/**
 * Provides what the tests of every module and the lab in {@code bench} share: ports that no other test uses, and
 * remoting frames written without the code under test. It depends on the JDK alone and is not shipped with a node.
 */
package io.github.raftns.testkit;
