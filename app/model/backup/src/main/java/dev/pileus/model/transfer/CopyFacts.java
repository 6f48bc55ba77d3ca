package dev.pileus.model.transfer;

import dev.pileus.client.ServerApi;
import dev.pileus.model.change.Sources;
import dev.pileus.model.transfer.TransferOptions.Mode;
import java.time.InstantSource;
import java.util.Optional;

/// What a copy or a refresh reads beyond what every transfer does.
///
/// @param moment present if the data travels as archives
/// @param former present if a refresh will replace an instance
record CopyFacts(Optional<SourceMoment> moment, Optional<FormerCopy> former, InstantSource time) {
    static final CopyFacts NONE =
            new CopyFacts(Optional.empty(), Optional.empty(), InstantSource.system());

    static CopyFacts read(TransferSurvey survey, Sources sources, ServerApi target) {
        var moment =
                survey.mode() == Mode.ARCHIVE
                        ? Optional.of(SourceMoment.prepare(survey, sources))
                        : Optional.<SourceMoment>empty();
        var former = survey.earlier().map(earlier -> FormerCopy.read(survey, earlier, target));
        return new CopyFacts(moment, former, sources.clock());
    }
}
