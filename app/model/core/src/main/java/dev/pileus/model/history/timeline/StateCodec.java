package dev.pileus.model.history.timeline;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.history.timeline.RecordedMember.Presence;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Encodes the delta (a "step") from one [MapState] to the next, and replays such steps. A
/// checkpoint is the step from the empty state.
///
/// A step holds the name of the restricted client that recorded it, if any, then the removed
/// members, the new or changed members, the removed instances and the new or changed instances.
final class StateCodec {
    /// Sorts instances by project and name. Adjacent entries are then alike, which halves the size
    /// of a compressed checkpoint.
    private static final Comparator<RecordedInstance> ORDER =
            Comparator.comparing((RecordedInstance one) -> one.key().project())
                    .thenComparing(one -> one.key().name());

    private StateCodec() {}

    /// Encodes the delta between two map states. Unchanged instances may be left out of both
    /// states.
    static byte[] encode(MapState before, MapState after) {
        var out = new PackedBytes.Writer();
        out.word(after.viewer());
        members(before.members(), after.members(), out);
        var gone =
                before.instances().keySet().stream()
                        .filter(key -> !after.instances().containsKey(key))
                        .toList();
        out.number(gone.size());
        gone.forEach(key -> write(key, out));
        var fresh =
                after.instances().values().stream()
                        .filter(one -> !one.equals(before.instances().get(one.key())))
                        .sorted(ORDER)
                        .toList();
        out.number(fresh.size());
        fresh.forEach(instance -> write(instance, out));
        return out.finish();
    }

    private static void members(
            List<RecordedMember> before, List<RecordedMember> after, PackedBytes.Writer out) {
        var kept = new LinkedHashMap<String, RecordedMember>();
        before.forEach(member -> kept.put(member.name(), member));
        kept.keySet()
                .retainAll(after.stream().map(RecordedMember::name).collect(Collectors.toSet()));
        var leading = after.stream().limit(kept.size()).map(RecordedMember::name).toList();
        if (!leading.equals(List.copyOf(kept.keySet()))) {
            kept.clear(); // a replay appends new members, so another order needs all of them anew
        }
        out.words(
                before.stream()
                        .map(RecordedMember::name)
                        .filter(name -> !kept.containsKey(name))
                        .toList());
        var fresh = after.stream().filter(one -> !one.equals(kept.get(one.name()))).toList();
        out.number(fresh.size());
        fresh.forEach(member -> write(member, out));
    }

    private static void write(RecordedMember member, PackedBytes.Writer out) {
        out.word(member.name());
        out.text(member.url());
        out.word(member.status());
        out.word(member.presence().name());
        out.text(member.silentSince().map(Instant::toString).orElse(""));
        out.words(member.roles());
        out.word(member.failureDomain());
        out.words(member.groups());
        out.number(member.disputed() ? 1 : 0);
    }

    private static void write(InstanceKey key, PackedBytes.Writer out) {
        out.word(key.project());
        out.text(key.name());
    }

    private static void write(RecordedInstance instance, PackedBytes.Writer out) {
        write(instance.key(), out);
        out.word(instance.type());
        out.word(instance.status());
        out.number(instance.statusCode());
        out.word(instance.location());
    }

    /// Reconstructs a map state from a checkpoint and the encoded deltas that follow it.
    ///
    /// @throws IOException if a step is damaged, or of a later format
    static MapState replay(List<byte[]> steps) throws IOException {
        return replay(MapState.EMPTY, steps, _ -> {});
    }

    /// Applies encoded deltas to `base` and returns the resulting state, which shares the unchanged
    /// members and instances with it.
    ///
    /// @param changed receives each instance that a step adds, changes or removes
    /// @throws IOException if a step is damaged, or of a later format
    static MapState replay(MapState base, List<byte[]> steps, Consumer<InstanceKey> changed)
            throws IOException {
        var viewer = base.viewer();
        var members = new LinkedHashMap<String, RecordedMember>();
        base.members().forEach(member -> members.put(member.name(), member));
        var instances = new HashMap<>(base.instances());
        try {
            for (var step : steps) {
                var in = new PackedBytes.Reader(step);
                viewer = in.word();
                in.words().forEach(members::remove);
                for (int left = in.number(); left > 0; left--) {
                    var member = member(in);
                    members.put(member.name(), member);
                }
                instances(in, instances, changed);
                in.finish();
            }
        } catch (RuntimeException malformed) {
            throw new IOException("A recorded moment is damaged", malformed);
        }
        return new MapState(viewer, new ArrayList<>(members.values()), instances);
    }

    private static RecordedMember member(PackedBytes.Reader in) {
        return new RecordedMember(
                in.word(),
                in.text(),
                in.word(),
                Presence.valueOf(in.word()),
                Optional.of(in.text()).filter(text -> !text.isEmpty()).map(Instant::parse),
                in.words(),
                in.word(),
                in.words(),
                in.number() == 1);
    }

    private static void instances(
            PackedBytes.Reader in,
            Map<InstanceKey, RecordedInstance> all,
            Consumer<InstanceKey> changed) {
        for (int left = in.number(); left > 0; left--) {
            var key = new InstanceKey(in.word(), in.text());
            changed.accept(key);
            all.remove(key);
        }
        for (int left = in.number(); left > 0; left--) {
            var key = new InstanceKey(in.word(), in.text());
            changed.accept(key);
            all.put(key, new RecordedInstance(key, in.word(), in.word(), in.number(), in.word()));
        }
    }
}
