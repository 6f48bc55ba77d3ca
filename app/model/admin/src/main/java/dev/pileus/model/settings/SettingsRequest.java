package dev.pileus.model.settings;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import java.util.List;

/// Sets or unsets server keys, cluster-wide or of single members. A key that no longer has the
/// value that the request names as its old one is not overwritten.
@JsonTypeName("settings")
public record SettingsRequest(List<SettingChange> changes) implements PlanRequest {

    /// The subject shared by all settings requests, so that only one runs at a time.
    public static final Entity SUBJECT = new Entity.Cluster("config");

    public SettingsRequest {
        changes = List.copyOf(changes);
    }

    /// Returns the request that changes one cluster-wide key, with its cached value as the expected
    /// old value.
    ///
    /// @param value empty to unset the key
    public static SettingsRequest of(ClusterImage image, String key, String value) {
        return new SettingsRequest(
                List.of(new SettingChange("", key, ServerKeys.valueIn(image, key), value)));
    }

    @Override
    public Entity subject() {
        return SUBJECT;
    }

    @Override
    public List<Need<?>> needs(ClusterImage image) {
        return List.of();
    }

    @Override
    public Footprint touches(PlanFacts facts) {
        return Footprint.of(Right.ADMINISTER, SUBJECT)
                .on(changes.stream().map(SettingChange::member).toList());
    }

    @Override
    public SettingsPlan draft(PlanFacts facts) {
        return SettingsPlan.of(facts.image(), changes, facts.commands());
    }

    @Override
    public boolean plansRemainder() {
        return false;
    }
}
