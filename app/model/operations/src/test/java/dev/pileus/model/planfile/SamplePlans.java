package dev.pileus.model.planfile;

import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;

/// Clusters with a certificate, and plans for them.
public final class SamplePlans {
    public static final Clock CLOCK =
            Clock.fixed(Instant.parse("2026-11-20T15:42:10Z"), ZoneOffset.UTC);
    static final Messages ENGLISH = new Messages(Language.ENGLISH, CLOCK);
    static final Messages JAPANESE = new Messages(Language.JAPANESE, CLOCK);
    static final PlanRequest EVACUATE = new MemberRequest.Evacuate("m2", EvacuationMode.AUTOMATIC);

    private SamplePlans() {}

    static Scene scene() {
        return Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3")
                .running("m2", "web")
                .running("m1", "db", "mail");
    }

    public static ClusterImage image(Scene scene) {
        return scene.imageWithCertificate("a".repeat(64));
    }

    static SavedPlan saved(PlanRequest request, ClusterImage image) throws PlanFileException {
        return SavedPlan.of(
                request,
                PlanFacts.of(image, ""),
                PlannedCluster.of("prod", "https://m1:8443", image),
                ENGLISH);
    }
}
