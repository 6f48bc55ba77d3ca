package dev.pileus.cloud.session;

import dev.pileus.cloud.DaemonSetup.Definition;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.wire.CallDispatcher;
import dev.pileus.cloud.wire.CallDispatcher.Call;
import java.util.Set;
import java.util.function.Consumer;

/// Describes, for the terminal of a server in `cloud join`, the remote calls that change that
/// server. Shows no secret argument.
record CallReporter(Consumer<Notice> listener) implements CallDispatcher.Observer {
    /// The remote calls that do not change the server, and are not reported. Any other call counts
    /// as a change.
    private static final Set<String> READS =
            Set.of(
                    "HostSetup.inspect",
                    "HostSetup.clock",
                    "HostSetup.listen",
                    "HostSetup.stopListening",
                    "HostSetup.probe",
                    "DaemonSetup.cluster",
                    "CephAdmin.access",
                    "CephAdmin.status",
                    "CephAdmin.obstaclesToStop",
                    "CephAdmin.checkRemoval");

    @Override
    public boolean isLast(Call call) {
        return call.name().equals("HostSetup.finish");
    }

    @Override
    public void started(Call call) {
        if (!READS.contains(call.name())) {
            listener.accept(describe(call));
        }
    }

    @Override
    public void failed(Call call, Notice failure) {
        if (!READS.contains(call.name())) {
            listener.accept(failure);
        }
    }

    private static Notice describe(Call call) {
        return switch (call.name()) {
            case "HostSetup.begin" -> Notice.info("session.step.begin");
            case "HostSetup.claimDisk" -> Notice.info("session.step.disk", subject(call));
            case "HostSetup.finish" -> Notice.info("session.step.finish");
            case "DaemonSetup.bootstrap" -> Notice.info("session.step.bootstrap");
            case "DaemonSetup.invite" -> Notice.info("session.step.invite", subject(call));
            case "DaemonSetup.revoke" -> Notice.info("session.step.revoke", subject(call));
            case "DaemonSetup.join" -> Notice.info("session.step.join");
            case "DaemonSetup.forget" -> Notice.info("session.step.forget", subject(call));
            case "DaemonSetup.configureMember" -> Notice.info("session.step.member", subject(call));
            case "DaemonSetup.createPool" -> Notice.info("session.step.pool", subject(call));
            case "DaemonSetup.testPool" -> Notice.info("session.step.testPool", subject(call));
            case "DaemonSetup.createNetwork" -> Notice.info("session.step.network", subject(call));
            case "DaemonSetup.setDefaults" -> Notice.info("session.step.defaults");
            case "DaemonSetup.trust", "DaemonSetup.trustToken" ->
                    Notice.info("session.step.trust", subject(call));
            case "CephSetup.bootstrap" -> Notice.info("session.step.cephBootstrap");
            case "CephSetup.configure" -> Notice.info("session.step.cephConfigure");
            case "CephSetup.addControlDaemons" -> Notice.info("session.step.cephDaemons");
            case "CephSetup.addOsd" -> Notice.info("session.step.osd");
            case "CephSetup.startService" -> Notice.info("session.step.service");
            case "CephAdmin.ensurePools" -> Notice.info("session.step.cephPools");
            default -> Notice.info("session.step.other", call.name());
        };
    }

    /// Returns the name to show for a call: that of the disk, pool or network among its arguments,
    /// else its first argument.
    private static String subject(Call call) {
        for (var argument : call.arguments()) {
            if (argument instanceof DiskChoice disk) {
                return disk.isLoopFile() ? disk.identity() : disk.path();
            }
            if (argument instanceof Definition definition) {
                return definition.name();
            }
        }
        return String.valueOf(call.arguments().getFirst());
    }
}
