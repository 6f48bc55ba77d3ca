package dev.pileus.model.fleet;

import dev.pileus.model.text.Phrase;
import java.util.Locale;
import java.util.Optional;

/// The columns that follow a cluster's name and its worst finding.
public enum FleetColumn {
    MEMBERS,
    INSTANCES,
    VERSION,
    BACKUP,
    ACCESS;

    public Phrase title() {
        return Phrase.of("fleet.column." + name().toLowerCase(Locale.ROOT));
    }

    /// Returns the text of a cell; empty if its value is unknown.
    public Optional<Phrase> of(ClusterSummary row) {
        var facts = row.facts();
        return switch (this) {
            case MEMBERS ->
                    facts.members()
                            .map(count ->
                                    Phrase.of("fleet.members", count.answering(), count.total()));
            case INSTANCES ->
                    facts.instances().stream()
                            .mapToObj(count -> Phrase.of("fleet.instances", count))
                            .findFirst();
            case VERSION ->
                    Optional.of(facts.version())
                            .filter(text -> !text.isEmpty())
                            .map(Phrase::verbatim);
            case BACKUP -> facts.backup().map(last -> last.words(row.checkedAt()));
            case ACCESS ->
                    row.entry() instanceof FleetEntry.Usable usable
                            ? Optional.of(usable.access())
                            : Optional.empty();
        };
    }
}
