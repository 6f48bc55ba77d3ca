package dev.pileus.model.change.briefing;

import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Words effects as lines and as a headline.
public final class EffectTexts {

    /// The most subjects that a line names; its grounds name them all.
    private static final int MOST_NAMED = 4;

    /// The most lines for one statement. With more reasons it gets one line, and they are folded.
    private static final int MOST_REASONS = 3;

    /// A headline has more sentences only for a further kind of lasting harm.
    private static final int USUAL_SENTENCES = 2;

    /// The kinds and subjects that have a headline of their own, since the general one would be
    /// untrue: a client does not go down, and a member does not restart with its daemon.
    private static final Set<String> OWN_HEADLINES =
            Set.of(
                    "DATA_LOST.MEMBER",
                    "DATA_LOST.DATABASE",
                    "DATA_CHANGED.DATABASE",
                    "DOWN.CLIENT",
                    "RESTARTS.MEMBER");

    private static final Set<Tone> WARNING_TONES = Set.of(Tone.DANGER, Tone.CAUTION);

    private static final Phrase NONE = Phrase.verbatim("");

    private static final Comparator<Effect> WORST_FIRST =
            Comparator.comparing(Effect::tone, Effect.WORST_TONE_FIRST)
                    .thenComparing(Effect::kind)
                    .thenComparing(effect -> !effect.certain())
                    .thenComparing(effect -> effect.subject().type());

    private EffectTexts() {}

    public static List<Briefing.Line> lines(List<Effect> effects) {
        var lines = new ArrayList<Briefing.Line>();
        for (var alike :
                grouped(
                        effects,
                        effect ->
                                List.of(
                                        effect.kind(),
                                        effect.subject().type(),
                                        statement(effect)))) {
            var causes = grouped(alike, Effect::cause);
            if (causes.size() <= MOST_REASONS) {
                causes.forEach(cause -> lines.add(line(cause, List.of(cause))));
            } else {
                lines.add(line(alike, causes));
            }
        }
        return lines;
    }

    private static Briefing.Line line(List<Effect> effects, List<List<Effect>> causes) {
        var brief = remark(effects, MOST_NAMED);
        var shown = causes.size() == 1 ? brief : new Remark(brief.tone(), brief.headline());
        var grounds = new LinkedHashSet<Remark>();
        for (var cause : causes) {
            var whole = remark(cause, Integer.MAX_VALUE);
            if (!whole.equals(shown)) {
                var sentence = Phrase.of("effect.sentence", whole.headline());
                grounds.add(new Remark(whole.tone(), sentence, whole.detail()));
            }
        }
        effects.stream()
                .flatMap(effect -> effect.details().stream())
                .forEach(ground -> grounds.add(beyond(shown, ground)));
        return new Briefing.Line(shown, List.copyOf(grounds), effects);
    }

    /// Returns a ground without its headline, if the line gives that as its reason.
    private static Remark beyond(Remark line, Remark ground) {
        return ground.headline().equals(line.detail())
                ? new Remark(ground.tone(), ground.detail())
                : ground;
    }

    private static Remark remark(List<Effect> alike, int mostNamed) {
        var first = alike.getFirst();
        var names = subjects(alike).stream().map(Affected::name).toList();
        var text =
                Phrase.of(statement(first), Phrase.firstOf(names, mostNamed, ", "), names.size());
        return new Remark(first.tone(), text, first.cause().reason());
    }

    private static String statement(Effect effect) {
        return effect.cause().statement() + (effect.certain() ? "" : ".may");
    }

    /// Counts the subjects of each kind of effect, the worst first. The first danger among the
    /// other warnings is quoted after the red effects; mere cautions are counted.
    ///
    /// @param warnings the worst first
    static Phrase headline(List<Effect> effects, List<Remark> warnings) {
        var notable = effects.stream().filter(effect -> effect.kind() != Effect.Kind.NOTE).toList();
        var sentences = new ArrayList<Phrase>();
        int red = 0;
        var named = EnumSet.noneOf(Effect.Kind.class);
        for (var alike : grouped(notable, EffectTexts::headlineKey)) {
            var kind = alike.getFirst().kind();
            boolean essential =
                    kind.isLasting() && (alike.getFirst().certain() || !named.contains(kind));
            if (sentences.size() >= USUAL_SENTENCES && !essential) {
                continue;
            }
            named.add(kind);
            var counts =
                    enumerated(
                            grouped(alike, effect -> effect.subject().type()).stream()
                                    .map(EffectTexts::count)
                                    .toList());
            var names = subjects(alike).stream().map(Affected::name).toList();
            var sentence =
                    Phrase.of(
                            headlineKey(alike.getFirst()),
                            counts,
                            names.size(),
                            Phrase.firstOf(names, MOST_NAMED, ", "));
            boolean hasNoun = subjects(alike).contains(Affected.DATABASE);
            sentences.add(hasNoun ? new Phrase.Told(new Capitalized(sentence)) : sentence);
            red += alike.getFirst().tone() == Tone.DANGER ? 1 : 0;
        }
        if (!warnings.isEmpty() && warnings.getFirst().tone() == Tone.DANGER) {
            sentences.add(red, warnings.getFirst().headline());
        } else if (!warnings.isEmpty()) {
            boolean more = notable.stream().map(Effect::tone).anyMatch(WARNING_TONES::contains);
            sentences.add(
                    Phrase.of(more ? "effect.warnings.more" : "effect.warnings", warnings.size()));
        }
        return sentences.isEmpty() ? NONE : new Phrase.Joined(" ", sentences);
    }

    /// Returns a text such as "a, b and c".
    private static Phrase enumerated(List<Phrase> items) {
        return items.subList(0, items.size() - 1).stream()
                .reduce((first, second) -> Phrase.of("effect.list", first, second))
                .map(others -> Phrase.of("effect.and", others, items.getLast()))
                .orElse(items.getLast());
    }

    /// A sentence that may begin with "the database". Others begin with a number, or with a name,
    /// whose case must stay.
    private record Capitalized(Phrase sentence) implements Function<Messages, String> {
        @Override
        public String apply(Messages messages) {
            var text = messages.text(sentence);
            return Character.toUpperCase(text.charAt(0)) + text.substring(1);
        }
    }

    private static String headlineKey(Effect effect) {
        var own = effect.kind() + "." + effect.subject().type();
        return "effect.headline."
                + (OWN_HEADLINES.contains(own) ? own : effect.kind())
                + (effect.certain() ? "" : ".may");
    }

    private static Phrase count(List<Effect> ofType) {
        return Phrase.of(
                "effect.count." + ofType.getFirst().subject().type(), subjects(ofType).size());
    }

    private static List<Affected> subjects(List<Effect> effects) {
        return effects.stream().map(Effect::subject).distinct().toList();
    }

    private static List<List<Effect>> grouped(List<Effect> effects, Function<Effect, Object> key) {
        var groups =
                effects.stream()
                        .sorted(WORST_FIRST)
                        .collect(
                                Collectors.groupingBy(
                                        key, LinkedHashMap::new, Collectors.toList()));
        return List.copyOf(groups.values());
    }
}
