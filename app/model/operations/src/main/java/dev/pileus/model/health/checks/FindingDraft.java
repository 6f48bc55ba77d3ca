package dev.pileus.model.health.checks;

import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.health.Finding;
import dev.pileus.model.text.Phrase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A finding that a check has recorded, and the places that it collects for it.
final class FindingDraft {
    private final Finding unplaced;
    private final Map<Entity, Finding.Place> places = new LinkedHashMap<>();

    FindingDraft(Finding unplaced) {
        this.unplaced = unplaced;
    }

    /// Shows the finding's headline on a member; does nothing for the empty name of a standalone
    /// server.
    FindingDraft onMember(String name) {
        return onMember(name, unplaced.headline());
    }

    FindingDraft onMember(String name, Phrase brief) {
        return name.isEmpty() ? this : on(new Entity.Member(name), brief);
    }

    FindingDraft onInstance(InstanceKey instance, Phrase brief) {
        return on(new Entity.Instance(instance.project(), instance.name()), brief);
    }

    FindingDraft on(Entity entity, Phrase brief) {
        places.putIfAbsent(entity, new Finding.Place(entity, brief));
        return this;
    }

    Finding finding() {
        return new Finding(
                unplaced.code(),
                unplaced.severity(),
                unplaced.subject(),
                unplaced.magnitude(),
                unplaced.headline(),
                unplaced.evidence(),
                unplaced.remedy(),
                List.copyOf(places.values()));
    }
}
