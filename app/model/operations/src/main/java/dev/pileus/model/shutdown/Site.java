package dev.pileus.model.shutdown;

import dev.pileus.client.HostAddress;
import dev.pileus.client.route.SshHost;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.Sources;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.cluster.work.ShutdownRecord;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostRoute;
import dev.pileus.model.hosts.HostSettings;
import dev.pileus.model.hosts.Hosts;
import dev.pileus.model.hosts.OwnHost;
import dev.pileus.model.hosts.services.CephFlags;
import dev.pileus.model.hosts.services.HostInquiry;
import dev.pileus.model.hosts.services.HostStatements;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// What a shutdown or a startup works with besides the API.
record Site(Sources sources, HostSettings settings, OwnHost own) {
    static final Need<Site> NEED = new SiteNeed();

    private static final Duration PROBE = Duration.ofSeconds(10);

    private record SiteNeed() implements Need<Site> {
        @Override
        public Site read(Sources sources, ClusterImage image) {
            return new Site(sources, sources.hostSettings(), OwnHost.read());
        }
    }

    Hosts hosts() {
        return Hosts.of(sources.connection().route(), settings);
    }

    /// Returns whether a host is this computer, which the console never powers off. Blocks if the
    /// member's address is a name.
    boolean isOwn(ShutdownRecord.Host host) {
        return settings.access().of(host.name()).way() == HostAccess.Way.THIS_COMPUTER
                || HostAddress.tryParse(host.url()).filter(OwnHost::has).isPresent();
    }

    /// Returns whether the connection's route passes a host, as far as its name or address tells.
    boolean isBastion(ShutdownRecord.Host host) {
        var address = HostAddress.tryParse(host.url()).map(HostAddress::host).orElse(host.name());
        return new HostRoute(sources.connection().route())
                .jump()
                .map(SshHost::host)
                .filter(jump -> jump.equals(address) || (jump + ".").startsWith(host.name() + "."))
                .isPresent();
    }

    boolean hasSsh(String member) {
        return settings.access().of(member).way() == HostAccess.Way.SSH;
    }

    /// Adds the statements about what runs on other hosts than the members'.
    ClusterImage inform(ClusterImage image) {
        return image.withObservation(
                new HostStatements(settings.elsewhere(), "", Optional.empty()));
    }

    /// Reads the members anew, since Ceph is asked through those that answer. Blocks.
    CephFlags ceph(StepContext context) {
        try {
            var image = FreshImage.read(context.server(), Set.of(), PROBE, sources.clock());
            var inquiry =
                    new HostInquiry(hosts(), image, List.of(), sources.connection()::cephServices);
            return new CephFlags(image, inquiry);
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
            throw new StepPlan.FailedException(Phrase.of("plan.stopped"));
        }
    }

    Ledger ledger(StepContext context) {
        var note = ShutdownNote.in(sources.book().directory(), sources.connection().lastCluster());
        return new Ledger(context.server(), note);
    }
}
