package dev.pileus.model.definitions;

import dev.pileus.api.Flags;
import dev.pileus.api.StoragePool;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.hosts.HostShell;
import dev.pileus.model.hosts.HostView;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Gives the disks of a new pool of the cluster the same [DiskCheck] as those of a joining server.
public record NewPoolDisks(DefinitionRequest wanted, Sources sources, ClusterImage cluster) {
    /// Limits the obstacles, of which a large cluster without host access has one for each member.
    private static final int OBSTACLES_SHOWN = 8;

    /// Asks the members and their hosts; blocks.
    DiskReview read() {
        var obstacles = new ArrayList<Remark>();
        var contents = new ArrayList<Phrase>();
        var identities = new ArrayList<String>();
        for (var disks : Reads.each(members(), this::check)) {
            for (var check : disks.all()) {
                if (check.level() == DiskCheck.Level.OBSTACLE) {
                    obstacles.add(check.remark());
                } else if (overwrites(disks.keys())) {
                    contents.add(check.remark().headline());
                }
            }
            if (PoolSources.wipes(disks.keys())) {
                identities.addAll(disks.identities());
            }
        }
        var caution =
                new Remark(
                        Tone.CAUTION,
                        Phrase.of("definitions.wipes.contents"),
                        new Phrase.Joined("\n", contents));
        return new DiskReview(
                obstacles.stream().limit(OBSTACLES_SHOWN).toList(),
                contents.isEmpty() ? List.of() : List.of(caution),
                identities,
                this::read);
    }

    /// Returns the empty name for a standalone server, and no name while the pool cannot be
    /// created.
    private List<String> members() {
        if (cluster.members().stream().anyMatch(MemberImage::isSilent)
                || !wanted.unread().isEmpty()) {
            return List.of();
        }
        return cluster.members().isEmpty() ? List.of("") : cluster.memberNames();
    }

    private Stream<DiskCheck> check(String member) {
        var keys = keys(member);
        var pool =
                new StoragePool(
                        Map.of(), "", wanted.name(), wanted.type(), List.of(), "", List.of());
        var disks = PoolSources.disks(pool, keys);
        if (disks.isEmpty() || keepsContent(keys)) {
            return Stream.empty();
        }
        var host =
                HostShell.ofMember(sources.connection(), sources.hostSettings(), cluster, member)
                        .view(List.of(), disks);
        if (host.equals(HostView.NONE) && !overwrites(keys)) {
            return Stream.empty();
        }
        var devices = Reads.attempt(() -> api().server().devices(member));
        return Stream.of(new DiskCheck(cluster.server(), devices, host, member, pool, keys));
    }

    /// Returns whether the pool is meant to find a pool on its disk: a recovered one, or the one
    /// that another member has made on a shared disk.
    private boolean keepsContent(Map<String, String> keys) {
        return !PoolSources.wipes(keys)
                && (Flags.isOn(keys.getOrDefault("source.recover", ""))
                        || wanted.type().equals("lvmcluster"));
    }

    /// Returns whether the server formats a disk that holds data. One that lacks `source.wipe` may
    /// always do so.
    private boolean overwrites(Map<String, String> keys) {
        return PoolSources.wipes(keys) || !cluster.capabilities().storage().wipesPoolSources();
    }

    /// Returns the keys with which a member will create the pool; none if it has created it.
    private Map<String, String> keys(String member) {
        var keys = new HashMap<String, String>();
        if (member.isEmpty()) {
            keys.putAll(wanted.config());
            wanted.members().values().forEach(keys::putAll);
            return keys;
        }
        var given = wanted.members().getOrDefault(member, Map.of());
        if (!wanted.in(cluster).members().contains(member)) {
            return given;
        }
        var stored = wanted.shareOf(api(), member);
        if (!stored.isCreated()) {
            keys.putAll(stored.config());
            keys.putAll(wanted.corrects() ? given : Map.of());
        }
        return keys;
    }

    private ServerApi api() {
        return sources.connection().api();
    }
}
