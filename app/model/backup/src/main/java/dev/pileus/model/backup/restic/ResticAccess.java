package dev.pileus.model.backup.restic;

import dev.pileus.model.backup.store.OwnerFiles;
import dev.pileus.model.backup.store.StoreException;
import dev.pileus.model.files.JsonFile;
import dev.pileus.model.files.JsonFormat;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The variables with which restic opens a repository. In rising precedence, they are those saved
/// in the workspace, those of the environment, and the source of the password that was chosen in
/// this process.
public final class ResticAccess {
    public static final String PASSWORD = "RESTIC_PASSWORD";
    public static final String PASSWORD_FILE = "RESTIC_PASSWORD_FILE";
    public static final String PASSWORD_COMMAND = "RESTIC_PASSWORD_COMMAND";
    static final String REPOSITORY = "RESTIC_REPOSITORY";
    static final String REPOSITORY_FILE = "RESTIC_REPOSITORY_FILE";

    private static final int VERSION = 1;
    private static final JsonFormat<Saved> FORMAT =
            JsonFormat.ofRecord(VERSION, Saved.class, JsonFormat::compact);
    private static final Set<String> PASSWORDS = Set.of(PASSWORD, PASSWORD_FILE, PASSWORD_COMMAND);
    private static final Pattern PATHS =
            Pattern.compile(
                    "RESTIC_(PASSWORD_FILE|REPOSITORY_FILE|CACERT|TLS_CLIENT_CERT|CACHE_DIR)|AWS_(SHARED_CREDENTIALS|CONFIG)_FILE|GOOGLE_APPLICATION_CREDENTIALS|RCLONE_CONFIG|SSL_CERT_FILE");
    private static final Pattern SETTINGS =
            Pattern.compile(
                    "RESTIC_(PASSWORD_COMMAND|KEY_HINT|COMPRESSION|PACK_SIZE|REST_USERNAME)|AWS_(PROFILE|(DEFAULT_)?REGION)|GOOGLE_PROJECT_ID|AZURE_ACCOUNT_NAME");
    private static final Pattern SECRETS =
            Pattern.compile(".*(PASS|PASSWORD|SECRET|KEY|TOKEN|SAS)");

    /// Matches the variables of the user's other restic jobs. A host hides our snapshots from
    /// listings, and a second repository makes `init` fail. Windows ignores the case of names.
    private static final Pattern OF_OTHER_JOBS =
            Pattern.compile("RESTIC_(HOST|FROM_.+|REPOSITORY(_FILE)?2)", Pattern.CASE_INSENSITIVE);

    private static final Map<Path, Map<String, String>> CHOSEN = new ConcurrentHashMap<>();

    private final ResticLocation location;
    private final Path workspace;
    private final Map<String, String> environment;
    private volatile @Nullable Map<String, String> trial;

    /// The content of `access.json`.
    private record Saved(int version, Map<String, String> variables) {
        Saved {
            Objects.requireNonNull(variables, "variables");
        }
    }

    ResticAccess(ResticLocation location, Path workspace, Map<String, String> environment) {
        this.location = location;
        this.workspace = workspace;
        this.environment = environment;
    }

    /// Returns the saved variables.
    public Map<String, String> saved() {
        try {
            return file().read().map(Saved::variables).orElse(Map.of());
        } catch (IOException unusable) {
            throw new StoreException(Phrase.of("restic.access", file().path().toString()));
        }
    }

    /// Saves those of the variables in effect that restic reads and that are no secrets. A saved
    /// source of the password stays unless the environment has another file or command.
    public void save() throws IOException {
        var kept = new TreeMap<String, String>();
        var session = new HashMap<>(environment);
        var choice = choice();
        overlay(session, choice);
        session.forEach((name, value) -> {
            if (!value.isEmpty() && PATHS.matcher(name).matches()) {
                kept.put(name, Path.of(value).toAbsolutePath().toString());
            } else if (SETTINGS.matcher(name).matches()) {
                kept.put(name, value);
            }
        });
        var all = new TreeMap<>(saved());
        overlay(all, kept);
        OwnerFiles.createFolder(workspace);
        file().write(new Saved(VERSION, all));
        CHOSEN.put(workspace, choice);
    }

    /// Keeps a password in memory, for all stores of this repository. An empty text drops it.
    public void remember(String password) {
        CHOSEN.put(workspace, Map.of(PASSWORD, password));
    }

    /// Replaces the chosen source of the password for this store alone, until [#save] makes it the
    /// choice of all stores of this repository.
    ///
    /// @param source one of restic's variables for the password, or none
    public void tryOut(Map<String, String> source) {
        trial = source;
    }

    private Map<String, String> choice() {
        return Objects.requireNonNullElse(trial, CHOSEN.getOrDefault(workspace, Map.of()));
    }

    /// Returns the password command in effect; empty if there is none.
    public String passwordCommand() {
        return variables().getOrDefault(PASSWORD_COMMAND, "");
    }

    /// Returns whether any variable gives a password, right or wrong.
    public boolean hasPassword() {
        return hasPassword(variables());
    }

    private static boolean hasPassword(Map<String, String> variables) {
        return PASSWORDS.stream().anyMatch(name -> !variables.getOrDefault(name, "").isEmpty());
    }

    /// Returns restic's whole environment.
    Map<String, String> variables() {
        var all = new HashMap<>(saved());
        overlay(all, environment);
        overlay(all, choice());
        all.put(REPOSITORY, location.withPassword(all));
        all.remove(REPOSITORY_FILE);
        all.keySet().removeIf(OF_OTHER_JOBS.asMatchPredicate());
        // Keeps ssh from asking on the terminal, once for each archive.
        all.putIfAbsent("SSH_ASKPASS", "false");
        all.putIfAbsent("SSH_ASKPASS_REQUIRE", "force");
        all.put("RESTIC_PROGRESS_FPS", "0.1");
        return all;
    }

    /// Replaces all sources of the password at once, since restic has a precedence of its own.
    private static void overlay(Map<String, String> lower, Map<String, String> upper) {
        if (hasPassword(upper)) {
            lower.keySet().removeAll(PASSWORDS);
        }
        upper.forEach((name, value) -> {
            if (!value.isEmpty()) {
                lower.put(name, value);
            }
        });
    }

    /// Hides the secrets of an environment in a message.
    static String scrub(String message, Map<String, String> variables) {
        var secrets =
                Stream.concat(
                        ResticLocation.password(variables.getOrDefault(REPOSITORY, "")).stream(),
                        variables.keySet().stream()
                                .filter(SECRETS.asMatchPredicate())
                                .map(variables::get));
        var text = message;
        for (var secret : secrets.sorted(Comparator.comparingInt(one -> -one.length())).toList()) {
            text = secret.isEmpty() ? text : text.replace(secret, "***");
        }
        return text;
    }

    private JsonFile<Saved> file() {
        return new JsonFile<>(workspace.resolve("access.json"), FORMAT);
    }
}
