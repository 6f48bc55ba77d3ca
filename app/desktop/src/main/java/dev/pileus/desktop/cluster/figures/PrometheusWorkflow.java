package dev.pileus.desktop.cluster.figures;

import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.wizards.CopyBox;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.history.usage.PrometheusSetting;
import dev.pileus.model.history.usage.ScrapeConfig;
import dev.pileus.model.text.Phrase;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// Asks for the Prometheus of a cluster, and shows how to make one scrape it. Saves only a job that
/// does scrape the cluster.
final class PrometheusWorkflow extends FormWorkflow {
    private final ClusterContext context;
    private final UsageSources sources;
    private final Runnable close;
    private final ScrapeConfig scrape;
    private final StringProperty address = new SimpleStringProperty("");
    private final StringProperty job = new SimpleStringProperty("");

    PrometheusWorkflow(ClusterContext context, UsageSources sources, Runnable close) {
        super(context.tasks(), text("title"), text("save"));
        this.context = context;
        this.sources = sources;
        this.close = close;
        scrape = new ScrapeConfig(context.image());
        sources.prometheus
                .get()
                .ifPresent(saved -> {
                    address.set(saved.address());
                    job.set(saved.job());
                });
        watch(List.of(address, job));
    }

    @Override
    protected void fill(Form form) {
        form.section(text("address"))
                .code("prometheus-address", address, Phrase.verbatim("http://monitor:9090"))
                .fault(() -> Optional.of(text("address.bad")).filter(_ -> !isComplete()), address)
                .note(text("address.note"))
                .section(text("job"))
                .code("prometheus-job", job, text("job.prompt"))
                .section(text("trust"));
        scrape.commands(context.commands()).forEach(form::command);
        var file = scrape.certificateFile();
        form.section(text("files"))
                .add(CopyBox.savable(form.messages(), file, scrape.certificate(), file))
                .section(text("config"))
                .changing(
                        "prometheus-config",
                        () -> {
                            var yaml =
                                    scrape.yaml(
                                            job.get().isBlank()
                                                    ? scrape.name()
                                                    : job.get().strip());
                            return Optional.of(
                                    CopyBox.savable(
                                            form.messages(), yaml, yaml, scrape.name() + ".yml"));
                        },
                        job);
    }

    @Override
    protected boolean isComplete() {
        return address.get().isBlank() || PrometheusSetting.isAddress(address.get().strip());
    }

    @Override
    protected void finish() {
        var typed = address.get().strip();
        if (typed.isEmpty()) {
            save(Optional.empty());
        } else {
            await(
                    Phrase.of("figures.source.asking"),
                    () -> sources.client(typed).jobs(scrape.image()),
                    jobs -> choose(typed, jobs));
        }
    }

    private void choose(String typed, List<String> jobs) {
        var wanted = job.get().strip();
        var fitting = jobs.stream().filter(one -> wanted.isEmpty() || one.equals(wanted)).toList();
        if (fitting.size() == 1) {
            save(Optional.of(new PrometheusSetting(typed, fitting.getFirst())));
        } else {
            var problem = jobs.isEmpty() ? "job.none" : "job.choose";
            fail(
                    new WizardError(
                            text(problem), String.join(", ", jobs), text(problem + ".advice")));
        }
    }

    private void save(Optional<PrometheusSetting> setting) {
        await(
                text("title"),
                () -> {
                    var file = sources.file(scrape.image());
                    if (setting.isPresent()) {
                        setting.get().write(file);
                    } else {
                        Files.deleteIfExists(file);
                    }
                    return setting;
                },
                saved -> {
                    sources.prometheus.set(saved);
                    close.run();
                });
    }

    @Override
    protected WizardError explain(Page page, Throwable failure) {
        return new WizardError(
                text("unsaved"), ErrorTexts.plain(failure), Phrase.of("wizard.correct"));
    }

    private static Phrase text(String key) {
        return Phrase.of("figures.prometheus." + key);
    }
}
