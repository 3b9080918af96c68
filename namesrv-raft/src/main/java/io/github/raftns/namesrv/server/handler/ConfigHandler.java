package io.github.raftns.namesrv.server.handler;

import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.rpc.codec.PropertiesBody;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.UpdateConfigRequest;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.Printable;
import java.util.SortedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles {@code UPDATE_NAMESRV_CONFIG} (code 318) and {@code GET_NAMESRV_CONFIG} (319). Only replicated settings can
 * be updated. {@code mqadmin} sends the update to every node in turn, and each copy sets the same settings to the same
 * values. One key that cannot be changed fails the whole request. Called on event loops.
 */
final class ConfigHandler {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigHandler.class);

    /** The remark that stock RocketMQ uses. */
    static final String LOCKED = "Can not update config in black list.";

    private final NodeConfiguration configuration;
    private final AdminWrites writes;

    ConfigHandler(NodeConfiguration configuration, AdminWrites writes) {
        this.configuration = configuration;
        this.writes = writes;
    }

    /** Replies with the configuration in effect on this node. */
    void read(RequestContext context) {
        context.reply(Response.ok(PropertiesBody.encode(
                configuration.values(context.view().configuration().settings()))));
    }

    /** Changes cluster settings, and replies once this node has applied the change. */
    void update(RequestContext context, UpdateConfigRequest request) {
        SortedMap<ClusterSetting, Boolean> switches;
        try {
            switches = configuration.validate(request.properties());
        } catch (ConfigRefused refused) {
            LOG.warn(
                    "event=config-refused from={} reason={}",
                    context.peer().remoteAddress(),
                    Printable.quoted(String.valueOf(refused.getMessage())));
            context.reply(
                    refused.isLocked()
                            ? Response.error(ResponseCode.NO_PERMISSION, LOCKED)
                            : Response.error(ResponseCode.SYSTEM_ERROR, refused.getMessage()));
            return;
        }
        if (switches.isEmpty()) {
            context.reply(Response.ok());
            return;
        }
        String from = context.peer().remoteAddress();
        writes.submit(context, new ChangeSettings(switches, false), (view, outcome) -> {
            LOG.info("event=config-changed from={} switches={} outcome={}", from, switches, outcome);
            return Response.ok();
        });
    }
}
