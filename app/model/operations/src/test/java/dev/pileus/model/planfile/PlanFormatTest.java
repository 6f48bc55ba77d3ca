package dev.pileus.model.planfile;

import static dev.pileus.model.planfile.SamplePlans.ENGLISH;
import static dev.pileus.model.planfile.SamplePlans.EVACUATE;
import static dev.pileus.model.planfile.SamplePlans.image;
import static dev.pileus.model.planfile.SamplePlans.saved;
import static dev.pileus.model.planfile.SamplePlans.scene;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.client.remotes.ImageRemote;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.definitions.DefinitionChange;
import dev.pileus.model.members.GroupRequest;
import dev.pileus.model.resources.SampleKind;
import dev.pileus.model.resources.edits.ResourceRequest;
import dev.pileus.model.settings.SettingChange;
import dev.pileus.model.settings.SettingsRequest;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlanFormatTest {
    @TempDir Path folder;
    private SavedPlan plan;
    private String text;

    @BeforeEach
    void save() throws PlanFileException {
        plan = saved(EVACUATE, image(scene()));
        text = PlanFormat.text(plan);
    }

    @Test
    void refusesToSaveTheLoginOfARegistry() {
        var source =
                new ImageRemote("own", "https://me:hunter2@oci.invalid", "oci", "", "")
                        .source("app:1");

        assertThat(RequestSecrets.find(source)).contains("server");
    }

    @Test
    void readsWhatItWrote() throws Exception {
        var file = folder.resolve(plan.suggestedName());
        PlanFormat.save(plan, file);

        assertThat(file).hasFileName("member-evacuate-m2.yaml");
        assertThat(PlanFormat.open(file)).isEqualTo(plan);
    }

    @Test
    void savesTheRequestOfARegisteredKindInFormat2() throws Exception {
        var image = SampleKind.listed(image(scene().extension("sample")), "old");
        var request =
                new ResourceRequest.Edit(SampleKind.WEB, new ConfigUpdate("new", Map.of()), "e1");
        var saved =
                SavedPlan.of(request, PlanFacts.of(image, ""), plan.cluster(), SamplePlans.ENGLISH);
        var file = folder.resolve(saved.suggestedName());
        PlanFormat.save(saved, file);

        assertThat(file).hasFileName("resource-edit-web.yaml").content().contains("pileus_plan: 2");
        assertThat(PlanFormat.open(file)).isEqualTo(saved);

        var application =
                new PlanApplication(saved, new AppliedPlans(folder, SamplePlans.CLOCK), false);
        assertThat(application.plan(PlanFacts.of(image, ""), SamplePlans.ENGLISH).obstacles())
                .isEmpty();
        assertThat(
                        application
                                .plan(
                                        PlanFacts.of(SampleKind.listed(image, "theirs"), ""),
                                        SamplePlans.ENGLISH)
                                .objections())
                .hasSize(1);
    }

    @Test
    void readsAFileOfTheFirstRelease() throws Exception {
        var first = PlanFormat.open(Path.of("src/test/resources/planfile/version-1.yaml"));

        assertThat(first.request()).isEqualTo(EVACUATE);
        assertThat(first.consequences())
                .extracting(SavedPlan.Consequence::text)
                .contains("web · migrate · m3 · restarts");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "no",
                "0660",
                " a: b # c ",
                "two\nlines\n",
                "cr\r\nlf",
                "日本語\u001b[2J"
            })
    void keepsAnyText(String description) throws Exception {
        var request = new GroupRequest.Create("gpu", description, List.of("m1"));

        assertThat(load(PlanFormat.text(saved(request, image(scene()))).getBytes(UTF_8)).request())
                .isEqualTo(request);
    }

    @Test
    void survivesARedirectionByWindowsPowerShell() throws Exception {
        var saved =
                saved(
                        new GroupRequest.Create("gpu", "“日本”\né 😀\u00a0\n", List.of("m1")),
                        image(scene()));
        for (var one : List.of(plan, saved)) {
            var decoded =
                    new String(
                            PlanFormat.asciiText(one).getBytes(UTF_8), Charset.forName("IBM437"));
            assertThat(load(decoded.getBytes(UTF_16))).isEqualTo(one);
        }
    }

    @Test
    void acceptsWhatEditorsAndWindowsDoToAFile() throws Exception {
        assertThat(load(("\ufeff" + text.replace("\n", "\r\n")).getBytes(UTF_8))).isEqualTo(plan);
        assertThat(load(text.getBytes(UTF_16))).isEqualTo(plan);
        assertThat(load(("# approved\n" + text.strip()).getBytes(UTF_8))).isEqualTo(plan);
    }

    @Test
    void refusesAFileThatIsCutOffAtAnyByte() {
        var whole = text.strip().getBytes(UTF_8);
        for (int length = 0; length < whole.length; length++) {
            var part = Arrays.copyOf(whole, length);
            assertThat(refusal(() -> load(part))).as("%d bytes", length).contains("cut off");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "member: m2 | member: m3 | was edited",
                "mode: automatic | mode: stop | was edited",
                "web · migrate | web · stay | was edited",
                "name: prod | name: test | was edited",
                "pileus_plan: 1 | pileus_plan: 3 | newer Pileus (format 3;",
                "pileus_plan: 1 | pileus_plan: [1] | is not a plan file",
            })
    void refusesAnEditedFile(String before, String after, String reason) {
        assertThat(refusal(() -> load(text.replace(before, after).getBytes(UTF_8))))
                .contains(reason);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "member.evacuate: | member.explode: | “member.explode”",
                "pileus_plan: 1 | pileus_plan: 2 | “member.evacuate”",
                "mode: automatic | speed: fast | “speed”",
                "mode: automatic | mode: warp | “warp”",
                "member: m2 | member: [m2] | does not hold a valid request",
            })
    void refusesWhatOnlyAnotherReleaseWrites(String before, String after, String reason) {
        var other = text.replace(before, after);
        var sealed = other.replaceFirst("sha256-.*", PlanFormat.checksum(YamlReader.read(other)));

        assertThat(refusal(() -> load(sealed.getBytes(UTF_8)))).contains(reason);
    }

    @Test
    void refusesOtherFiles() {
        assertThat(refusal(() -> load(new byte[] {0x50, 0x4b, 3, 4, -1})))
                .contains("is not a plan file");
        assertThat(refusal(() -> load("- a\n- b\n".getBytes(UTF_8))))
                .contains("is not a plan file");
        assertThat(refusal(() -> load(new byte[5 << 20]))).contains("larger than 4 MiB");
        assertThat(refusal(() -> PlanFormat.open(folder))).contains("not a regular file");
        assertThat(refusal(() -> PlanFormat.open(folder.resolve("none")))).contains("no such file");
        assertThat(refusal(() -> PlanFormat.save(plan, folder.resolve("none/plan.yaml"))))
                .contains("cannot be written");
    }

    @Test
    void savesNoSecret() {
        assertSecret(
                new SettingsRequest(
                        List.of(new SettingChange("", "core.trust_password", "", "hunter2"))),
                "core.trust_password");
        assertSecret(project("user.db.password", "hunter2"), "user.db.password");
        assertSecret(project("environment.MYSQL_PWD", "hunter2"), "environment.MYSQL_PWD");
        assertSecret(project("environment.APIKEY", "hunter2"), "environment.APIKEY");
        assertSecret(project("user.env", "DB_PASSWORD=hunter2"), "user.env");
        assertSecret(project("oci.entrypoint", "redis --requirepass hunter2"), "oci.entrypoint");
        assertSecret(project("user.proxy", "http://me:hunter2@proxy:3128"), "user.proxy");
        assertSecret(project("user.data", "#cloud-config\npassword: hunter2\n"), "user.data");
        assertSecret(project("user.tls", "-----BEGIN EC PRIVATE KEY-----\nhunter2"), "user.tls");
    }

    @Test
    void savesNoPlanThatCannotRun() {
        assertThat(refusal(() -> saved(EVACUATE, image(scene().status("Evacuated", "m2")))))
                .contains("cannot run");
    }

    private static PlanRequest project(String key, String value) {
        return new DefinitionChange.CreateProject("shop", "", Map.of(key, value));
    }

    private static void assertSecret(PlanRequest request, String name) {
        assertThat(refusal(() -> saved(request, image(scene()))))
                .contains("“" + name + "” holds a secret")
                .doesNotContain("hunter2");
    }

    private SavedPlan load(byte[] content) throws IOException, PlanFileException {
        return PlanFormat.open(Files.write(folder.resolve("plan.yaml"), content));
    }

    private static String refusal(ThrowingCallable attempt) {
        return ENGLISH.text(
                assertThatExceptionOfType(PlanFileException.class)
                        .isThrownBy(attempt)
                        .actual()
                        .words());
    }
}
