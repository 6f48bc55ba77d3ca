package dev.pileus.model.forecast.status;

import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.Operation;
import dev.pileus.api.StatusCode;
import dev.pileus.api.UpgradeWait;
import dev.pileus.api.Warning;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.MemberImage.HeartbeatMessage;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.cluster.state.HeartbeatStall;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The colours and names of states, the same in every view.
public final class States {
    private States() {}

    public static Tone tone(MemberStatus status) {
        return switch (status) {
            case ONLINE -> Tone.OK;
            case OFFLINE -> Tone.DANGER;
            case EVACUATED, EVACUATING, RESTORING, BLOCKED -> Tone.CAUTION;
            case UNKNOWN -> Tone.NEUTRAL;
        };
    }

    /// Returns the colour of a member, which is green only if it is online and known to answer.
    public static Tone tone(MemberImage member) {
        if (OwnWork.isLeftOut(member)) {
            return Tone.DANGER;
        }
        if (HeartbeatStall.covers(member)) {
            return Tone.CAUTION;
        }
        return switch (member.reachability().state()) {
            case ANSWERS -> tone(member.condition());
            case SILENT -> Tone.DANGER;
            case UNKNOWN -> member.reachability().hasFailed() ? Tone.CAUTION : Tone.NEUTRAL;
        };
    }

    /// Returns a member's status, followed by its reachability where the status does not tell it,
    /// e.g. "Evacuated · does not answer".
    public static Phrase name(MemberImage member) {
        if (OwnWork.isLeftOut(member)) {
            return OwnWork.LEFT_OUT_STATUS;
        }
        if (HeartbeatStall.covers(member)) {
            return Phrase.of("status.reach.unrecorded");
        }
        var status = status(member);
        if (confirmsStatus(member) || member.condition() == MemberStatus.OFFLINE) {
            return status;
        }
        if (member.reachability().hasFailed()) {
            return member.condition() == MemberStatus.ONLINE
                    ? Phrase.of("status.reach.failing")
                    : Phrase.of("status.reach.silent", status);
        }
        return member.condition() == MemberStatus.ONLINE
                ? Phrase.of("status.reach.outdated", status)
                : status;
    }

    /// Returns whether the member answers through the cluster. An open port does not show that it
    /// works, and is only tried while the member list is outdated.
    private static boolean confirmsStatus(MemberImage member) {
        return member.answers() && member.reachability().probe() != Reachability.Probe.DIRECT;
    }

    /// Returns a member's status alone. An unknown status is shown as the server sent it.
    public static Phrase status(MemberImage member) {
        var status = member.condition();
        return status == MemberStatus.UNKNOWN
                ? Phrase.verbatim(member.member().status())
                : Phrase.of("status.member." + status.name().toLowerCase(Locale.ROOT));
    }

    /// Returns the colour of an instance's status.
    ///
    /// @param silent whether its member is offline; the status then counts as unknown, whatever was
    ///   last reported
    public static Tone tone(Instance instance, boolean silent) {
        return silent ? Tone.CAUTION : tone(instance);
    }

    private static Tone tone(Instance instance) {
        return switch (instance.statusCode()) {
            case StatusCode.RUNNING, StatusCode.READY -> Tone.OK;
            case StatusCode.ERROR -> Tone.DANGER;
            case StatusCode.STOPPED -> Tone.NEUTRAL;
            default -> Tone.CAUTION;
        };
    }

    /// Returns the colour of a storage pool's or network's creation status, e.g. `Pending`.
    public static Tone defined(String status) {
        return switch (status) {
            case "Created" -> Tone.OK;
            case "Pending", "Unavailable" -> Tone.CAUTION;
            case "Errored" -> Tone.DANGER;
            default -> Tone.NEUTRAL;
        };
    }

    /// Returns the text of a storage pool's or network's creation status. An unknown status is
    /// shown as the server sent it.
    public static Phrase definition(String status) {
        return switch (status) {
            case "Created" -> Phrase.of("status.defined.created");
            case "Pending" -> Phrase.of("status.defined.pending");
            case "Errored" -> Phrase.of("status.defined.errored");
            case "Unavailable" -> Phrase.of("status.defined.unavailable");
            default -> Phrase.verbatim(status);
        };
    }

    public static Tone tone(Warning warning) {
        return switch (warning.severity()) {
            case "high" -> Tone.DANGER;
            case "moderate" -> Tone.CAUTION;
            default -> Tone.NEUTRAL;
        };
    }

    public static Tone tone(Operation operation) {
        if (operation.statusCode() == StatusCode.CANCELLED) {
            return Tone.NEUTRAL;
        }
        if (operation.hasFailed()) {
            return Tone.DANGER;
        }
        return operation.isFinished() ? Tone.OK : Tone.ACCENT;
    }

    /// Returns an instance's status text.
    ///
    /// @param silent whether its member is offline; the status then counts as unknown
    public static Phrase name(Instance instance, boolean silent) {
        if (silent) {
            return Phrase.of("status.instance.unknown");
        }
        return switch (instance.statusCode()) {
            case StatusCode.RUNNING -> Phrase.of("status.instance.running");
            case StatusCode.READY -> Phrase.of("status.instance.ready");
            case StatusCode.STOPPED -> Phrase.of("status.instance.stopped");
            case StatusCode.FROZEN -> Phrase.of("status.instance.frozen");
            case StatusCode.ERROR -> Phrase.of("status.instance.error");
            default -> Phrase.verbatim(instance.status());
        };
    }

    /// Translates a member's status as the server has worded it, if it is a known one.
    public static Phrase ofMember(String status) {
        var lower = status.toLowerCase(Locale.ROOT);
        return switch (lower) {
            case "online", "offline", "evacuated", "evacuating", "restoring", "blocked" ->
                    Phrase.of("status.member." + lower);
            default -> Phrase.verbatim(status);
        };
    }

    /// Translates an instance's status as the server has worded it, if it is a known one.
    public static Phrase ofInstance(String status) {
        var lower = status.toLowerCase(Locale.ROOT);
        return switch (lower) {
            case "running", "ready", "stopped", "frozen", "error", "unknown" ->
                    Phrase.of("status.instance." + lower);
            default -> Phrase.verbatim(status);
        };
    }

    /// Translates a warning's status or severity as the server has worded it, if it is a known one.
    public static Phrase ofWarning(String word) {
        return switch (word) {
            case "new", "acknowledged", "resolved", "low", "moderate", "high" ->
                    Phrase.of("status.warning." + word);
            default -> Phrase.verbatim(word);
        };
    }

    /// Returns an operation's status text.
    public static Phrase name(Operation operation) {
        return switch (operation.statusCode()) {
            case StatusCode.PENDING -> Phrase.of("status.operation.pending");
            case StatusCode.RUNNING -> Phrase.of("status.operation.running");
            case StatusCode.SUCCESS -> Phrase.of("status.operation.success");
            case StatusCode.FAILURE -> Phrase.of("status.operation.failure");
            case StatusCode.CANCELLED -> Phrase.of("status.operation.cancelled");
            default -> Phrase.verbatim(operation.status());
        };
    }

    public static Phrase type(Instance instance) {
        return Phrase.of(
                instance.isVirtualMachine() ? "status.type.machine" : "status.type.container");
    }

    /// Returns a member's status message, unless the member does not answer and the message does
    /// not say why: then the text of [#silence].
    public static Phrase message(MemberImage member) {
        var message = member.member().message();
        boolean explains =
                member.condition() == MemberStatus.OFFLINE && !HeartbeatMessage.isOne(message);
        return silence(member)
                .filter(_ -> !explains)
                .orElseGet(() ->
                        confirmsStatus(member) || member.condition() != MemberStatus.ONLINE
                                ? remark(message)
                                : Phrase.verbatim(""));
    }

    /// Localises a member's status message if it is a known one. A missing-heartbeat message yields
    /// an empty text.
    public static Phrase remark(String message) {
        if (message.equals("Fully operational")) {
            return Phrase.of("status.operational");
        }
        if (message.equals("Unavailable due to maintenance")) {
            return Phrase.of("status.maintenance");
        }
        if (message.equals("Needs updating to newer version")) {
            return Phrase.of("status.upgrade.needed");
        }
        if (message.equals(UpgradeWait.FOR_MIGRATION)) {
            return Phrase.of("status.upgrade.migration");
        }
        return UpgradeWait.awaited(message)
                .map(names -> Phrase.of("status.upgrade.waiting", names))
                .orElseGet(() -> Phrase.verbatim(HeartbeatMessage.isOne(message) ? "" : message));
    }

    /// Returns the names of the members that have failed their newest probe; the states of their
    /// instances are unknown.
    public static Set<String> silent(ClusterImage image) {
        return image.members().stream()
                .filter(member -> member.reachability().hasFailed())
                .map(MemberImage::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    /// Returns a text such as "node6 does not answer; last seen 15:41."; empty unless the member
    /// has failed its newest probe or was left out by a repair.
    public static Optional<Phrase> silence(MemberImage member) {
        if (OwnWork.isLeftOut(member)) {
            return Optional.of(
                    new Remark(
                                    Tone.DANGER,
                                    Phrase.of("ownwork.leftOut.refused", member.name()),
                                    Phrase.of("ownwork.leftOut.advice"))
                            .sentences());
        }
        if (HeartbeatStall.covers(member)) {
            return Optional.of(
                    Phrase.of(
                            member.member().isLeader()
                                    ? "status.silent.leader"
                                    : "status.silent.unrecorded",
                            member.name()));
        }
        if (!member.isSilent()) {
            return Doubt.about(member)
                    .filter(Doubt.JustSilent.class::isInstance)
                    .map(DoubtTexts::of);
        }
        // Only the status Offline comes with the last heartbeat. Any other time is that of the
        // first failed probe, which may be long after the member's last answer.
        var key =
                member.condition() == MemberStatus.OFFLINE
                        ? "status.silent"
                        : "status.silent.probed";
        return Optional.of(
                member.silentSince()
                        .map(since -> Phrase.of(key, member.name(), since))
                        .orElse(Phrase.of("status.silent.never", member.name())));
    }
}
