package io.github.raftns.namesrv.handler;

import io.github.raftns.namesrv.command.ChangeSettings;
import io.github.raftns.namesrv.command.ClusterSetting;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.rpc.codec.PropertiesBody;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.UpdateConfigRequest;
import java.util.SortedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * 318 and 319. What 318 may change is replicated: an administration command sends it to every node in turn, and each
 * arrival sets the same switches to the same values. One item that cannot be changed refuses the whole request. Called
 * on event loops.
 */
final class ConfigHandler {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigHandler.class);

    /** Stock's own text. */
    static final String LOCKED = "Can not update config in black list.";

    private final NodeConfiguration configuration;
    private final AdminWrites writes;

    ConfigHandler(NodeConfiguration configuration, AdminWrites writes) {
        this.configuration = configuration;
        this.writes = writes;
    }

    /** 319: what holds on this node. */
    void read(RequestContext context) {
        context.reply(Response.ok(PropertiesBody.encode(
                configuration.values(context.view().configuration().settings()))));
    }

    /** 318: answered once the change shows here. */
    void update(RequestContext context, UpdateConfigRequest request) {
        SortedMap<ClusterSetting, Boolean> switches;
        try {
            switches = configuration.validate(request.properties());
        } catch (ConfigRefused refused) {
            LOG.warn(
                    "event=config-refused from={} reason=\"{}\"", context.peer().remoteAddress(), refused.getMessage());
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
