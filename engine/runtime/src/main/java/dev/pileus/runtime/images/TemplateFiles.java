package dev.pileus.runtime.images;

import dev.pileus.api.ApiException;
import dev.pileus.base.Deadline;
import dev.pileus.domain.instances.ImageTemplates;
import dev.pileus.domain.instances.InstanceVolume;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.files.FileProblem;
import dev.pileus.domain.instances.files.FileTree;
import dev.pileus.domain.instances.files.FileTree.FileOpenMode;
import dev.pileus.runtime.files.ContainerFiles;
import dev.pileus.runtime.files.TreePaths;
import dev.pileus.runtime.images.Manifests.TemplateRule;
import dev.pileus.runtime.images.Packing.BesideRootfs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Renders image templates into stopped instances. All paths are confined to the root file system.
public final class TemplateFiles implements ImageTemplates {
    private static final Logger LOG = LoggerFactory.getLogger(TemplateFiles.class);

    /// Maximum number of templates per trigger; images have only a few. Further templates are
    /// skipped, as are those not started within [#TIMEOUT].
    static final int MOST = 100;

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final TemplateLanguage language = new TemplateLanguage();
    private final ContainerFiles files = new ContainerFiles();

    @Override
    public void apply(InstanceVolume volume, StoredInstance instance, String occasion) {
        var due =
                rules(volume, instance).stream()
                        .filter(rule -> rule.when().contains(occasion))
                        .toList();
        if (due.isEmpty()) {
            return;
        }
        try (var tree = files.open(volume.rootfs(), OptionalLong::empty)) {
            var end = Deadline.in(TIMEOUT);
            for (var written = 0; written < due.size(); written++) {
                if (written == MOST || end.passed()) {
                    LOG.warn(
                            "Writes only the first {} of {} templates into {}",
                            written,
                            due.size(),
                            instance.url());
                    break;
                }
                attempt(tree, due.get(written), volume.folder(), instance, occasion);
            }
        } catch (FileProblem e) {
            LOG.warn("Writes no templates into {}: {}", instance.url(), e.words());
        }
    }

    private static List<TemplateRule> rules(InstanceVolume volume, StoredInstance instance) {
        try {
            return BesideRootfs.manifest(volume.folder())
                    .map(Manifests::templates)
                    .orElse(List.of());
        } catch (IOException | ApiException e) {
            LOG.warn("Cannot read the templates of {}: {}", instance.url(), e.getMessage());
            return List.of();
        }
    }

    private void attempt(
            FileTree tree,
            TemplateRule rule,
            Path folder,
            StoredInstance instance,
            String occasion) {
        try {
            if (rule.createOnly() && TreePaths.isThere(tree, rule.path())) {
                return;
            }
            var template = BesideRootfs.template(folder, rule.template());
            if (template.isEmpty()) {
                throw new IOException("the image has no file \"" + rule.template() + "\" for it");
            }
            var text = language.render(template.get(), values(rule, instance, occasion));
            write(tree, rule.path(), text);
        } catch (IOException e) {
            LOG.warn("Template {} of {}: {}", rule.path(), instance.url(), e.getMessage());
        } catch (FileProblem e) {
            LOG.warn("Template {} of {}: {}", rule.path(), instance.url(), e.words());
        }
    }

    private static Map<String, Object> values(
            TemplateRule rule, StoredInstance instance, String occasion) {
        var about =
                Map.of(
                        "name", instance.name(),
                        "type", instance.type(),
                        "architecture", instance.own().architecture(),
                        "privileged", Boolean.toString(instance.flag("security.privileged")),
                        "ephemeral", Boolean.toString(instance.own().ephemeral()));
        var values = new HashMap<String, Object>();
        values.put("trigger", occasion);
        values.put("path", rule.path());
        values.put("container", about);
        values.put("instance", about);
        values.put("config", instance.expandedConfig());
        values.put("devices", instance.expandedDevices());
        values.put("properties", rule.properties());
        return values;
    }

    private static void write(FileTree tree, String path, String text) throws IOException {
        TreePaths.makeParents(tree, path);
        try (var file = tree.open(path, FileOpenMode.OVERWRITE)) {
            var bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) {
                file.content().write(bytes);
            }
        }
    }
}
