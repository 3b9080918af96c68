package io.github.raftns.agent.stock;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Holds the members that all parts need: those that find the client's instances, and send requests on its connections. */
final class ClientMembers extends Binding {
    final ClientVersion version = ClientVersion.of(this);
    final Method getInstance = method(type("client.impl.MQClientManager"), "getInstance");
    final Field factoryTable = field(getInstance.getReturnType(), "factoryTable");
    final Field serviceState = field(type(INSTANCE), "serviceState");
    final Field brokerAddrTable = field(type(INSTANCE), "brokerAddrTable");
    final Method getMQClientAPIImpl = method(type(INSTANCE), "getMQClientAPIImpl");
    final Method getRemotingClient = method(getMQClientAPIImpl.getReturnType(), "getRemotingClient");

    private final Class<?> command = type("remoting.protocol.RemotingCommand");
    final Method createRequestCommand =
            method(command, "createRequestCommand", int.class, type("remoting.CommandCustomHeader"));
    final Method createResponseCommand = method(command, "createResponseCommand", int.class, String.class);
    final Method markOnewayRPC = method(command, "markOnewayRPC");
    final Object binaryHeader = Reflection.get(field(type("remoting.protocol.SerializeType"), "ROCKETMQ"), null);
    final Method setSerializeTypeCurrentRPC = method(command, "setSerializeTypeCurrentRPC", binaryHeader.getClass());
    final Method addExtField = method(command, "addExtField", String.class, String.class);
    final Method getExtFields = method(command, "getExtFields");
    final Method getOpaque = method(command, "getOpaque");
    final Method getCode = method(command, "getCode");
    final Method getRemark = method(command, "getRemark");
    final Method getBody = method(command, "getBody");
    final Method setBody = method(command, "setBody", byte[].class);
    final Constructor<?> newRouteHeader = constructor(protocolType("header.namesrv.GetRouteInfoRequestHeader"));
    final Method setTopic = method(newRouteHeader.getDeclaringClass(), "setTopic", String.class);
    final Constructor<?> newKvHeader = constructor(protocolType("header.namesrv.GetKVConfigRequestHeader"));
    final Method setNamespace = method(newKvHeader.getDeclaringClass(), "setNamespace", String.class);
    final Method setKey = method(newKvHeader.getDeclaringClass(), "setKey", String.class);

    private final Class<?> client = type("remoting.netty.NettyRemotingClient");
    final Field channelTables = field(client, "channelTables");
    final Field lockChannelTables = field(client, "lockChannelTables");
    final Field responseTable = field(client.getSuperclass(), "responseTable");
    final Method getAndCreateChannel = method(client, "getAndCreateChannel", String.class);
    final Method getChannel = method(type("remoting.netty.NettyRemotingClient$ChannelWrapper"), "getChannel");
    final Class<?> rpcHookType = type("remoting.RPCHook");
    final Method doBeforeRequest = method(rpcHookType, "doBeforeRequest", String.class, command);

    /** A list from 4.4.0 on. Before that it holds one hook or null. */
    final Field rpcHooks = findField(client.getSuperclass(), "rpcHooks").orElseGet(() -> field(client, "rpcHook"));

    // Netty may have been relocated, so its types come from the client's own signatures.
    private final Class<?> channel = getAndCreateChannel.getReturnType();
    final Method isActive = method(channel, "isActive");
    final Method writeAndFlush = method(channel, "writeAndFlush", Object.class);
    final Method close = method(channel, "close");

    private final Class<?> future = type("remoting.netty.ResponseFuture");
    private final Class<?> callback = type("remoting.InvokeCallback");
    private final Class<?> permit = type("remoting.common.SemaphoreReleaseOnlyOnce");
    final Constructor<?> newResponseFuture = constructor(future, channel, int.class, long.class, callback, permit);
    final Method waitResponse = method(future, "waitResponse", long.class);

    private final Map<Class<?>, Object> parts = new HashMap<>(); // guarded by this

    ClientMembers(ClassLoader loader, String rootPackage) {
        super(loader, rootPackage);
    }

    /** Returns the members of one part. They are bound at the first call, and all client instances share them. */
    synchronized <T> T part(Class<T> type, Function<ClientMembers, T> binding) {
        return type.cast(parts.computeIfAbsent(type, first -> binding.apply(this)));
    }
}
