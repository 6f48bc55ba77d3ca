package dev.pileus.model.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One row of a table test: a request, and everything that its plan shows in English. What a row
/// does not name must be absent.
public final class PlanCase {
    public static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final Messages JAPANESE = new Messages(Language.JAPANESE, Clock.systemUTC());

    /// Matches a message key or a placeholder, which a missing text or argument leaves behind.
    private static final Pattern UNRESOLVED =
            Pattern.compile(
                    "\\b(plan|copies|machines|members|groups|instances|definitions|formation|join|config\\.plan|certificate)\\.[a-z]+|\\{\\d");

    private final PlanRequest request;

    private PlanFacts facts;
    private List<String> steps = List.of();
    private List<String> commands = List.of();
    private List<String> obstacles = List.of();
    private List<String> cautions = List.of();
    private String acknowledgement = "";
    private String result = "";
    private boolean destructive;

    private PlanCase(PlanRequest request, ClusterImage image) {
        this.request = request;
        this.facts = PlanFacts.of(image, "");
    }

    public static PlanCase planning(PlanRequest request, ClusterImage image) {
        return new PlanCase(request, image);
    }

    public PlanCase remote(String name) {
        facts = new PlanFacts(facts.image(), name, facts.values());
        return this;
    }

    /// Adds the values of needs.
    public PlanCase in(PlanFacts read) {
        facts = new PlanFacts(facts.image(), facts.remote(), read.values());
        return this;
    }

    /// Expects rows as `SUBJECT | ACTION | EFFECT`, without an empty effect.
    public PlanCase steps(String... rows) {
        steps = List.of(rows);
        return this;
    }

    public PlanCase commands(String... lines) {
        commands = List.of(lines);
        return this;
    }

    public PlanCase obstacles(String... lines) {
        obstacles = List.of(lines);
        return this;
    }

    public PlanCase cautions(String... lines) {
        cautions = List.of(lines);
        return this;
    }

    public PlanCase acknowledgement(String text) {
        acknowledgement = text;
        return this;
    }

    public PlanCase result(String text) {
        result = text;
        return this;
    }

    public PlanCase destructive() {
        destructive = true;
        return this;
    }

    public void check() {
        var plan = Planner.plan(request, facts);
        var sheet = plan.sheet(ENGLISH);
        assertThat(sheet.rows()).map(PlanCase::row).as("steps").isEqualTo(steps);
        assertThat(sheet.commands().lines().toList()).as("commands").isEqualTo(commands);
        assertThat(plan.obstacles()).map(PlanCase::headline).as("obstacles").isEqualTo(obstacles);
        assertThat(plan.cautions()).map(PlanCase::headline).as("cautions").isEqualTo(cautions);
        assertThat(sheet.approval().acknowledgement()).isEqualTo(acknowledgement);
        assertThat(sheet.approval().possible()).as("possible").isEqualTo(obstacles.isEmpty());
        assertThat(plan.isDestructive()).as("destructive").isEqualTo(destructive);
        if (obstacles.isEmpty()) {
            assertThat(ENGLISH.text(((StepPlan) plan).text("done"))).isEqualTo(result);
        }
        assertThat(Planner.plan(request, facts)).as("planned again").isEqualTo(plan);
        assertTranslated(plan);
    }

    public static void assertTranslated(PlannedChange plan) {
        assertThat(texts(plan, ENGLISH)).noneMatch(UNRESOLVED.asPredicate());
        assertThat(texts(plan, JAPANESE))
                .noneMatch(UNRESOLVED.asPredicate())
                .isNotEqualTo(texts(plan, ENGLISH));
    }

    private static List<String> texts(PlannedChange plan, Messages messages) {
        var sheet = plan.sheet(messages);
        var texts = new ArrayList<>(sheet.heads());
        texts.addAll(
                List.of(
                        sheet.title(),
                        sheet.subtitle(),
                        sheet.approval().title(),
                        sheet.approval().acknowledgement()));
        sheet.rows().forEach(row -> texts.add(row(row)));
        sheet.remarks().forEach(remark -> texts.add(messages.text(remark.sentences())));
        plan.activity().map(messages::text).ifPresent(texts::add);
        if (plan instanceof StepPlan stepped) {
            texts.add(messages.text(stepped.text("done")));
            stepped.steps().forEach(step -> texts.add(messages.text(stepped.failure(step))));
        }
        return texts;
    }

    private static String row(PlanSheet.Row row) {
        return Stream.of(row.subject(), row.action(), row.meanwhile())
                .filter(cell -> !cell.isEmpty())
                .collect(Collectors.joining(" | "));
    }

    private static String headline(Remark remark) {
        return ENGLISH.text(remark.headline());
    }

    @Override
    public String toString() {
        return request + " on " + facts.image().server().product();
    }
}
