package dev.pileus.model.settings.placement;

import static dev.pileus.model.settings.placement.ScriptedScene.ENGLISH;
import static dev.pileus.model.settings.placement.ScriptedScene.image;
import static dev.pileus.model.settings.placement.ScriptedScene.script;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.placement.ScriptletResult;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.forecast.placement.ScriptletTexts;
import dev.pileus.model.settings.SettingsRequest;
import dev.pileus.model.settings.placement.TrialCase.Kind;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import dev.pileus.testkit.Slow;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Checking, trying and saving a scriptlet.
class ScriptletTrialTest {
    private static final TrialCase EVACUATION = new TrialCase(Kind.EVACUATION, "m1");

    private final ClusterImage image = image(scene(Software.PILEUS), "");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "def instance_placement(request, candidate_members):~  set_targt('m1')|2|undefined: set_targt",
                "~def instance_placement(request):~  pass|2|defines arguments",
                "x = 1|0|is required but has not been found",
                "x = (|1|got end of file",
                "x = [0 for i in range(1 << 60) if False]|1|runs too long",
                "log_info('top')|1|uninitialized"
            })
    void findsWhatTheServerWouldRefuse(String lines, int line, String words) {
        var source = lines.replace('~', '\n');
        var problem = ScriptletProblem.of(image.capabilities(), source).orElseThrow();

        assertThat(problem.line()).isEqualTo(line);
        assertThat(ENGLISH.text(problem.message())).contains(words);
        assertThat(text(save(image, source).obstacles())).contains(words);
    }

    @Test
    void knowsWhichFunctionsAnOldServerLacks() {
        var old = scene(Software.INCUS_6_0_0).image().capabilities();

        assertThat(
                        ENGLISH.text(
                                ScriptletProblem.of(old, script("get_instances()"))
                                        .orElseThrow()
                                        .text()))
                .isEqualTo("line 2: this server does not have the function get_instances");
        assertThat(ScriptletExample.offeredBy(old))
                .containsExactly(ScriptletExample.MEMORY, ScriptletExample.PREFERRED);
    }

    @ParameterizedTest
    @CsvSource({"APART, m2 m3 m2", "DOMAINS, m2 m2 m2", "MEMORY, m3 m3 m3", "PREFERRED, m3 m2 m2"})
    void examplesDoWhatTheirTitlesSay(ScriptletExample example, String targets) {
        var scene =
                Scene.of(Software.PILEUS, "m1", "m2", "m3")
                        .member("m3", "failure_domain", "full")
                        .add(
                                Guest.running("a")
                                        .with("user.pileus.apart", "s")
                                        .with("user.members", "m9, m3"))
                        .add(Guest.running("b").with("user.pileus.apart", "s"))
                        .add(Guest.running("c").with("user.pileus.apart", "s"))
                        .running("m3", "x", "y", "z");
        var trial = ScriptletTrial.run(image(scene, ""), example.source(), EVACUATION);

        assertThat(trial.rows())
                .map(row -> ENGLISH.text(row.then()).replace("probably ", ""))
                .containsExactly(targets.split(" ", -1));
    }

    @ParameterizedTest
    @EnumSource(ScriptletExample.class)
    void examplesSurviveAnEmptyListOfCandidates(ScriptletExample example) {
        var scene =
                Scene.of(Software.INCUS_NEWEST, "m1", "m2")
                        .scheduler("m2", "manual")
                        .add(Guest.running("a").with("user.pileus.apart", "s"));

        var plan = save(image(scene, ""), example.source());

        assertThat(plan.obstacles()).isEmpty();
        assertThat(plan.cautions()).isEmpty();
    }

    @Test
    void comparesWithTheSavedSettingsAndKeepsTheLog() {
        var trial =
                ScriptletTrial.run(
                        image,
                        script("log_warn(request.name, '!')", "set_target('m3')"),
                        EVACUATION);

        assertThat(trial.rows().getFirst())
                .isEqualTo(
                        new ScriptletTrial.Row(
                                "a",
                                Phrase.verbatim("m2"),
                                Phrase.verbatim("m3"),
                                ScriptletTexts.of(new ScriptletResult.Chose("m3", 3)),
                                Tone.ACCENT,
                                3));
        assertThat(text(trial.remarks())).contains("All 3 instances that move would go to m3.");
        assertThat(trial.log()).map(ENGLISH::text).startsWith("WARN  a  line 2: a!").hasSize(3);
    }

    @Test
    void triesANewInstanceAndAMove() {
        var source = script("set_target('m1')");
        var created =
                ScriptletTrial.run(image, source, new TrialCase(Kind.NEW_CONTAINER, "default"));
        var moved = ScriptletTrial.run(image, source, new TrialCase(Kind.MOVE, "m1"));

        assertThat(created.rows())
                .map(row -> ENGLISH.text(row.now()) + ENGLISH.text(row.then()))
                .containsExactly("m2m1");
        assertThat(text(moved.remarks())).contains("chooses the present member of a, b, c");
    }

    @Test
    @Slow
    void stopsAnEndlessScriptletAndSaysThatIncusWouldNot() {
        var incus = image(scene(Software.INCUS_NEWEST), "");
        var source = script("for i in range(1 << 60):", "    get_instances_count()");
        var trial = ScriptletTrial.run(incus, source, EVACUATION);

        assertThat(trial.stopped()).isTrue();
        assertThat(text(trial.remarks())).contains("stopped at line", "no step limit");
        assertThat(text(save(incus, source).cautions()))
                .contains("not known whether evacuations would succeed");
    }

    @Test
    void warnsBeforeSavingAScriptletThatFails() {
        var plan = save(image, script("request.nam"));

        assertThat(plan.obstacles()).isEmpty();
        assertThat(text(plan.cautions()))
                .contains(
                        "evacuating m1 would fail",
                        "line 2: Invalid field \"nam\"",
                        "refuse a new container");
    }

    @Test
    void saysHowFewMembersOfALargeClusterWereTried() {
        var names = IntStream.range(0, 20).mapToObj(i -> "m" + i).toArray(String[]::new);
        var scene = Scene.of(Software.PILEUS, names);
        List.of(names).forEach(name -> scene.running(name, "on-" + name));

        assertThat(text(save(image(scene, ""), script("pass")).cautions()))
                .contains("12 of 20 members");
    }

    @Test
    void removesAScriptlet() {
        var plan = save(image(scene(Software.PILEUS), script("pass")), "");

        assertThat(plan.obstacles()).isEmpty();
        assertThat(text(plan.cautions())).contains("will be removed");
    }

    private static Scene scene(Software software) {
        return Scene.of(software, "m1", "m2", "m3").running("m1", "a", "b", "c");
    }

    private static PlannedChange save(ClusterImage image, String source) {
        return Planner.plan(
                SettingsRequest.of(image, ScriptletSetup.KEY, source), PlanFacts.of(image, ""));
    }

    private static String text(List<Remark> remarks) {
        return remarks.stream()
                .map(one -> ENGLISH.text(one.sentences()))
                .collect(Collectors.joining("\n"));
    }
}
