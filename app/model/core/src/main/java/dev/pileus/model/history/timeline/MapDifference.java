package dev.pileus.model.history.timeline;

import dev.pileus.api.MemberRole;
import dev.pileus.api.MemberStatus;
import dev.pileus.model.history.timeline.MapChange.Kind;
import dev.pileus.model.history.timeline.RecordedMember.Presence;
import dev.pileus.model.text.NaturalOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The net changes to members and instances between two moments. It holds neither their order nor
/// their authors, nor anything that was created and deleted in between. A renamed member or
/// instance appears as one removal and one addition.
///
/// @param changes ordered by kind, then by name
public record MapDifference(List<MapChange> changes) {
    public static final MapDifference NONE = new MapDifference(List.of());

    private static final Comparator<MapChange> ORDER =
            Comparator.comparing(MapChange::kind)
                    .thenComparing(MapChange::name, NaturalOrder.IGNORING_CASE)
                    .thenComparing(MapChange::name);

    public MapDifference {
        changes = List.copyOf(changes);
    }

    /// Compares two states of the cluster map, in linear time. If clients with different access
    /// recorded them, an instance that only one state has counts as neither created nor deleted.
    public static MapDifference between(MapState before, MapState after) {
        var found = new Comparison();
        found.members(before.members(), after.members());
        found.instances(before, after);
        found.changes.sort(ORDER);
        return new MapDifference(found.changes);
    }

    /// Returns the number of member and instance changes of each kind, for storage and one-line
    /// display.
    public ChangeSummary summary() {
        return ChangeSummary.of(changes);
    }

    private static final class Comparison {
        private final List<MapChange> changes = new ArrayList<>();

        void members(List<RecordedMember> before, List<RecordedMember> after) {
            var earlier = HashMap.<String, RecordedMember>newHashMap(before.size());
            before.forEach(member -> earlier.put(member.name(), member));
            for (var member : after) {
                var old = earlier.remove(member.name());
                if (old == null) {
                    add(Kind.JOINED, member, "", "");
                } else if (!old.equals(member)) {
                    presence(old, member);
                    status(old, member);
                    settings(old, member);
                }
            }
            earlier.values().forEach(member -> add(Kind.LEFT, member, "", ""));
        }

        private void presence(RecordedMember old, RecordedMember now) {
            if (old.presence() == now.presence()) {
                return;
            }
            switch (now.presence()) {
                case SILENT -> add(Kind.OFFLINE, now, "", "");
                case FAILING -> add(Kind.FAILING, now, "", "");
                case ANSWERS -> {
                    if (old.presence() != Presence.UNPROBED) {
                        add(Kind.BACK, now, "", "");
                    }
                }
                case UNPROBED -> {}
            }
        }

        private void status(RecordedMember old, RecordedMember now) {
            var from = old.condition();
            var to = now.condition();
            if (old.status().equals(now.status())) {
                return;
            }
            boolean toldByPresence =
                    old.presence() != now.presence() && isPlain(from) && isPlain(to);
            if (to == MemberStatus.EVACUATED) {
                add(Kind.EVACUATED, now, old.status(), now.status());
            } else if (to == MemberStatus.ONLINE
                    && (from == MemberStatus.EVACUATED || from == MemberStatus.RESTORING)) {
                add(Kind.RESTORED, now, old.status(), now.status());
            } else if (!toldByPresence) {
                add(Kind.STATUS, now, old.status(), now.status());
            }
        }

        private static boolean isPlain(MemberStatus status) {
            return status == MemberStatus.ONLINE || status == MemberStatus.OFFLINE;
        }

        private void settings(RecordedMember old, RecordedMember now) {
            if (now.isLeader() && !old.isLeader()) {
                add(Kind.LEADER, now, "", "");
            }
            compare(Kind.ROLES, now, roles(old), roles(now));
            compare(Kind.DOMAIN, now, old.failureDomain(), now.failureDomain());
            compare(
                    Kind.GROUPS,
                    now,
                    String.join(", ", old.groups()),
                    String.join(", ", now.groups()));
            compare(Kind.ADDRESS, now, old.url(), now.url());
        }

        /// Lists the member's roles with the leader as a voter, since a change of leader is
        /// reported separately.
        private static String roles(RecordedMember member) {
            return member.roles().stream()
                    .map(role -> MemberRole.votes(role) ? MemberRole.VOTER : role)
                    .distinct()
                    .collect(Collectors.joining(", "));
        }

        private void compare(Kind kind, RecordedMember member, String before, String after) {
            if (!before.equals(after)) {
                add(kind, member, before, after);
            }
        }

        void instances(MapState before, MapState after) {
            boolean sameView = before.viewer().equals(after.viewer());
            int kept = 0;
            for (var instance : after.instances().values()) {
                var old = before.instances().get(instance.key());
                if (old != null) {
                    kept++;
                    instance(old, instance, before, after);
                } else if (sameView) {
                    add(Kind.CREATED, instance, "", instance.location());
                }
            }
            if (sameView && kept < before.instances().size()) {
                for (var old : before.instances().values()) {
                    if (!after.instances().containsKey(old.key())) {
                        add(Kind.DELETED, old, old.location(), "");
                    }
                }
            }
        }

        private void instance(
                RecordedInstance old, RecordedInstance now, MapState before, MapState after) {
            if (!old.location().equals(now.location())) {
                add(Kind.MOVED, now, old.location(), now.location());
            }
            if (old.statusCode() == now.statusCode()) {
                return;
            }
            var kind = Kind.STATE;
            if (old.isKnown() && now.isKnown() && old.isStopped() != now.isStopped()) {
                kind = now.isStopped() ? Kind.STOPPED : Kind.STARTED;
            }
            add(kind, now, shownStatus(old, before), shownStatus(now, after));
        }

        /// Returns the instance's status for display: Unknown in place of Error if its member does
        /// not answer, as in the instance tables.
        private static String shownStatus(RecordedInstance instance, MapState state) {
            boolean unreachable =
                    !instance.isKnown()
                            && state.members().stream()
                                    .filter(member -> member.name().equals(instance.location()))
                                    .anyMatch(member ->
                                            member.presence() == Presence.SILENT
                                                    || member.presence() == Presence.FAILING);
            return unreachable ? "Unknown" : instance.status();
        }

        private void add(Kind kind, RecordedMember member, String before, String after) {
            changes.add(new MapChange(kind, member.name(), Optional.empty(), before, after));
        }

        private void add(Kind kind, RecordedInstance instance, String before, String after) {
            var key = instance.key();
            changes.add(new MapChange(kind, key.title(), Optional.of(key), before, after));
        }
    }
}
