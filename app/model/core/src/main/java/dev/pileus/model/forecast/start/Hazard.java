package dev.pileus.model.forecast.start;

import java.util.Set;

/// What a [StartRisk] is about. Plan files and the files of rolling runs hold the text keys.
public enum Hazard {
    PROXY_CONNECTS("plan.outage.connect"),
    FORWARD_STAYS("plan.outage.forward"),
    FORWARDS_UNREAD("plan.outage.forwardsUnread"),
    NEIGHBOURS("plan.outage.neighbours"),
    PROXY_LEAVES("plan.outage.proxy"),
    ROUTE_LEAVES("plan.outage.route"),
    OTHER_VOLUME("plan.outage.volume"),
    ARCHITECTURE("plan.start.architecture"),
    BACKUPS("plan.start.backups"),
    CPU("plan.start.cpu"),
    HOST_DEVICE("plan.start.hostDevice"),
    ID_RANGE("plan.start.idRange"),
    INTERFACE("plan.start.interface"),
    MEMORY("plan.start.memory"),
    MEMORY_UNREAD("plan.start.memoryUnread"),
    NETWORK("plan.start.network"),
    NETWORK_PARENT("plan.start.networkParent"),
    POOL("plan.start.pool"),
    PORT("plan.start.port"),
    PROJECT_GROUPS("plan.start.projectGroups"),
    QEMU("plan.start.qemu"),
    ROOM("plan.start.room"),
    ROOM_ESTIMATED("plan.start.roomEstimated"),
    ROOM_UNREAD("plan.start.roomUnread"),
    SETTING("plan.start.setting"),
    SOURCE_POOL("plan.start.sourcePool"),
    STATUS_UNREAD("plan.start.statusUnread"),
    UNKNOWN_DEVICE("plan.start.unknownDevice"),
    UNTRUSTED("plan.start.untrusted"),
    NO_WAY_BACK("plan.start.noWayBack"),
    USE_UNREAD("plan.start.useUnread"),
    MISSING_VOLUME("plan.start.volume"),
    ADDRESS_TAKEN("plan.taken.address"),
    FORWARD_TAKEN("plan.taken.forward"),
    HARDWARE_TAKEN("plan.taken.hardware"),
    IDMAP_TAKEN("plan.taken.idmap"),
    INTERFACE_TAKEN("plan.taken.interface"),
    LEASE_TAKEN("plan.taken.lease"),
    LEASES_UNREAD("plan.taken.leasesUnread"),
    NAME_TAKEN("plan.taken.name"),
    ROUTE_TAKEN("plan.taken.route"),
    SOCKET_TAKEN("plan.taken.socket"),
    SOCKET_FILE_TAKEN("plan.taken.socket_file"),
    REPLICAS_LEFT_STOPPED("replicas.leftStopped"),
    REPLICAS_OUTAGE("replicas.outage"),
    SHARES_DOMAIN("replicas.sharesDomain"),
    SHARES_MEMBER("replicas.sharesMember"),
    REPLICAS_TOGETHER("replicas.together"),
    REPLICAS_UNASKED("replicas.unasked"),
    REPLICAS_UNPROVEN("replicas.unproven"),
    PLACEMENT_GROUP("services.placementGroup");

    /// A plan that is certain to meet one of these faults is refused.
    static final Set<Hazard> FINDINGS =
            Set.of(BACKUPS, MISSING_VOLUME, NETWORK, POOL, SOURCE_POOL, UNTRUSTED, NO_WAY_BACK);

    private final String textKey;

    Hazard(String textKey) {
        this.textKey = textKey;
    }

    public String textKey() {
        return textKey;
    }
}
