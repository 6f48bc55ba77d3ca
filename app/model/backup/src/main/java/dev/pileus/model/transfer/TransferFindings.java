package dev.pileus.model.transfer;

import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;

/// What the checks of one transfer have found so far. The lists are modifiable.
record TransferFindings(
        List<Remark> obstacles, List<Remark> cautions, List<Phrase> losses, List<Effect> effects) {
    TransferFindings() {
        this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }

    TransferPlan plan(TransferSurvey survey) {
        return new TransferPlan(
                survey,
                obstacles.stream().distinct().toList(),
                cautions.stream().distinct().toList(),
                losses,
                List.copyOf(effects));
    }

    void add(Remark remark) {
        (remark.tone() == Tone.DANGER ? obstacles : cautions).add(remark);
    }

    void refuseIf(boolean applies, String key, Object... arguments) {
        if (applies) {
            obstacles.add(Remark.danger(key, arguments));
        }
    }

    void deletes(Affected.Type type, String owner, List<String> names) {
        names.forEach(name -> effects.add(Effect.deleted(type.named(owner + "/" + name))));
    }

    void warn(Effect effect, Remark caution) {
        cautions.add(caution);
        effects.add(effect.withGrounds(List.of(caution)));
    }

    void warnOfAny(List<String> names, String key) {
        if (!names.isEmpty()) {
            cautions.add(Remark.caution(key, String.join(", ", names)));
        }
    }
}
