package dev.pileus.model.join.token;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Right;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.PemCertificates;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes a standalone server the first member of a cluster. The server then presents a new
/// certificate, which the plan pins in the open and the saved connections.
@JsonTypeName("cluster.form")
public record FormationRequest(NewCluster wanted) implements PlanRequest {
    private static final Logger LOG = LoggerFactory.getLogger(FormationRequest.class);

    @Override
    public Entity subject() {
        return new Entity.Cluster(wanted.name());
    }

    @Override
    public List<Need<?>> needs(ClusterImage image) {
        return List.of(new Pinning());
    }

    @Override
    public Footprint touches(PlanFacts facts) {
        return Footprint.of(Right.ADMINISTER, subject());
    }

    @Override
    public ClusterFormation draft(PlanFacts facts) {
        return new ClusterFormation(
                wanted, facts.image().server(), facts.find(new Pinning()).orElse(_ -> {}));
    }

    @Override
    public boolean plansRemainder() {
        return false;
    }

    /// Supplies the receiver of the new certificate's PEM text. Asks no server.
    private record Pinning() implements Need<Consumer<String>> {
        @Override
        public Consumer<String> read(Sources sources, ClusterImage image) {
            return pem -> pin(sources, image, pem);
        }
    }

    private static void pin(Sources sources, ClusterImage before, String pem) {
        var old = before.server().environment().certificateFingerprint();
        try {
            var chain = PemCertificates.parse(pem);
            sources.connection().expect(Set.of(Fingerprint.of(chain.getFirst())));
            sources.book().expect(Fingerprint.parse(old), chain, sources.connection());
        } catch (CertificateException strange) {
            throw new IllegalStateException("The server presents no certificate", strange);
        } catch (IOException unsaved) {
            LOG.warn("The next connection will ask about the cluster certificate", unsaved);
        }
    }
}
