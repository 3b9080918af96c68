package io.github.raftns.rpc.message;

/**
 * Marks the requests that change the state and may be sent within a session: key-value puts and deletes, permission
 * changes, and the creation and deletion of topics.
 */
public sealed interface WriteRequest extends Request
        permits PutKvRequest, DeleteKvRequest, ChangePermissionRequest, DeleteTopicRequest, RegisterTopicRequest {}
