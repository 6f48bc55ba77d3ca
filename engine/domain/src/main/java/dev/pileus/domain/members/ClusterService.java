package dev.pileus.domain.members;

import dev.pileus.api.ApiException;
import dev.pileus.api.Cluster;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.config.ListenAddress;
import dev.pileus.domain.members.JoinService.NewcomerTrust;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.List;

/// Reports whether this server is clustered, and bootstraps a new cluster (contract 8.1, 8.2).
public final class ClusterService {
    private static final Comparator<MemberConfigKey> ORDER =
            Comparator.comparing(MemberConfigKey::entity)
                    .thenComparing(MemberConfigKey::name)
                    .thenComparing(MemberConfigKey::key);

    private final Database database;
    private final NewcomerTrust trust;
    private final List<MemberHooks> hooks;

    public ClusterService(Database database, NewcomerTrust trust, List<MemberHooks> hooks) {
        this.database = database;
        this.trust = trust;
        this.hooks = List.copyOf(hooks);
    }

    /// Returns the cluster information for `GET /1.0/cluster`.
    ///
    /// @param own this member's id
    public Cluster get(long own) {
        return database.read(reader ->
                new Cluster(
                        name(reader, own), MembersRepository.isClustered(reader), keys(reader)));
    }

    /// Makes a standalone server the first member of a cluster.
    ///
    /// @param address the `host:port` at which members and clients reach it
    /// @param certificate the client certificate that it presents to other members
    /// @throws ApiException 400 if the name is invalid or the server is already clustered
    public void bootstrap(
            long own, String name, ListenAddress address, X509Certificate certificate) {
        MemberNames.check(name);
        database.change(reader -> {
            if (MembersRepository.isClustered(reader)) {
                throw new ApiException(400, "This server is already clustered");
            }
            var batch =
                    Batch.builder()
                            .add(trust.trust(reader, name, certificate))
                            .add(MembersRepository.bootstrap(own, name, address.text()));
            return batch.build();
        });
    }

    private static String name(Reader reader, long own) {
        return MembersRepository.isClustered(reader)
                ? MembersRepository.all(reader).stream()
                        .filter(member -> member.id() == own)
                        .map(Member::name)
                        .findFirst()
                        .orElse("")
                : "";
    }

    private List<MemberConfigKey> keys(Reader reader) {
        return hooks.stream().flatMap(owner -> owner.keys(reader).stream()).sorted(ORDER).toList();
    }
}
