package dev.pileus.tooling;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Lists what callers rely on, as lines of text for each type or command.
record Signatures(Map<String, Set<String>> byOwner) {
    private static final String REQUIRES = "requires ";
    private static final Pattern INTERNAL_TYPE = Pattern.compile("[\\w.]+\\.internal\\.[\\w.$]+");
    private static final Pattern REVIEWED = Pattern.compile("(.+?) +# *\\S.*");
    private static final Set<String> OF_OBJECT =
            Set.of("equals(Object)", "hashCode()", "toString()");

    /// Reads the accessible types of a jar or class folder. Of those in `internal` packages, it
    /// reads the ones that a caller reaches through the signatures of the others.
    static Signatures of(Path classes, ClassLoader loader)
            throws IOException, ClassNotFoundException {
        if (Files.isRegularFile(classes)) {
            try (var jar = FileSystems.newFileSystem(classes)) {
                return of(jar.getPath("/"), loader);
            }
        }
        var pending = new ArrayDeque<Class<?>>();
        try (var files = Files.walk(classes)) {
            for (var file : files.toList()) {
                var name = classes.relativize(file).toString().replaceAll("[/\\\\]", ".");
                if (name.endsWith(".class") && !name.contains("-") && !isInternal(name)) {
                    pending.add(Class.forName(name.replaceAll("\\.class$", ""), false, loader));
                }
            }
        }
        var types = new TreeMap<String, Set<String>>();
        while (!pending.isEmpty()) {
            var type = pending.remove();
            if (isAccessible(type) && !types.containsKey(type.getName())) {
                var lines = describe(type);
                types.put(type.getName(), lines);
                pending.addAll(internalTypesIn(lines, loader));
            }
        }
        return new Signatures(types);
    }

    private static List<Class<?>> internalTypesIn(Set<String> lines, ClassLoader loader)
            throws ClassNotFoundException {
        var types = new ArrayList<Class<?>>();
        var names = INTERNAL_TYPE.matcher(String.join("\n", lines));
        while (names.find()) {
            types.add(Class.forName("dev.pileus." + names.group(), false, loader));
        }
        return types;
    }

    private static boolean isInternal(String name) {
        return name.contains(".internal.");
    }

    /// Returns the internal types that signatures name and that the release lacks.
    List<String> leaksSince(Signatures release) {
        return byOwner.keySet().stream()
                .filter(Signatures::isInternal)
                .filter(type -> !release.byOwner.containsKey(type))
                .map(type -> type + " is named by " + usersOf(type))
                .toList();
    }

    private List<String> usersOf(String type) {
        var name = type.substring("dev.pileus.".length());
        return byOwner.entrySet().stream()
                .filter(owner -> !owner.getKey().equals(type))
                .filter(owner -> owner.getValue().stream().anyMatch(line -> line.contains(name)))
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Parses the result of [#lines].
    static Signatures parse(List<String> lines) {
        var owners = new TreeMap<String, Set<String>>();
        var current = new TreeSet<String>();
        for (var line : lines) {
            if (line.startsWith(" ")) {
                current.add(line.strip());
            } else {
                current = new TreeSet<>();
                owners.put(line, current);
            }
        }
        return new Signatures(owners);
    }

    List<String> lines() {
        var lines = new ArrayList<String>();
        byOwner.forEach((owner, signatures) -> {
            lines.add(owner);
            signatures.forEach(signature -> lines.add(" " + signature));
        });
        return lines;
    }

    /// Returns the changes that break a caller or an implementation of the release.
    List<String> breaksSince(Signatures release) {
        var breaks = new ArrayList<String>();
        release.byOwner.forEach((owner, before) -> {
            var now = byOwner.get(owner);
            if (now == null) {
                breaks.add(owner + " is gone");
                return;
            }
            before.stream()
                    .filter(line -> !line.startsWith(REQUIRES) && !now.contains(line))
                    .forEach(line -> breaks.add(owner + " changed or lost: " + line));
            if (before.contains("extensible")) {
                now.stream()
                        .filter(line -> line.startsWith(REQUIRES) && !before.contains(line))
                        .forEach(line -> breaks.add(owner + " now " + line));
            }
        });
        return breaks;
    }

    /// Returns each line that the release lacks, as `TYPE: LINE`. A new type has at least one.
    List<String> additionsSince(Signatures release) {
        var additions = new ArrayList<String>();
        byOwner.forEach((owner, now) -> {
            var before = release.byOwner.getOrDefault(owner, Set.of());
            now.stream()
                    .filter(line -> !line.startsWith(REQUIRES) && !before.contains(line))
                    .forEach(line -> additions.add(owner + ": " + line));
        });
        return additions;
    }

    /// Returns the additions that a list lacks, and its entries that have no reason or match
    /// nothing.
    ///
    /// @param reviewed entries of the form `ADDITION # REASON`, comments and blank lines
    static List<String> review(List<String> additions, List<String> reviewed) {
        var faults = new ArrayList<String>();
        var open = new TreeSet<>(additions);
        for (var line : reviewed) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            var entry = REVIEWED.matcher(line);
            if (!entry.matches()) {
                faults.add("has no reason: " + line);
            } else if (!open.remove(entry.group(1))) {
                faults.add("matches nothing: " + line);
            }
        }
        open.forEach(addition -> faults.add("is not reviewed: " + addition));
        return faults;
    }

    private static Set<String> describe(Class<?> type) {
        var lines = new TreeSet<String>();
        lines.add(
                modifiers(type.getModifiers())
                        + (type.isInterface() ? "interface" : "class")
                        + variables(type.getTypeParameters()));
        if (type.isRecord()) {
            lines.add(
                    "components"
                            + list(
                                    Stream.of(type.getRecordComponents())
                                            .map(part ->
                                                    name(part.getGenericType())
                                                            + " "
                                                            + part.getName())));
        } else if (type.isEnum()) {
            lines.add(
                    "constants"
                            + list(
                                    Stream.of(type.getEnumConstants())
                                            .map(constant -> ((Enum<?>) constant).name())));
        } else if (type.isSealed()) {
            lines.add(
                    "permits"
                            + list(
                                    Stream.of(type.getPermittedSubclasses())
                                            .map(Signatures::name)
                                            .sorted()));
        }
        var constructors = accessible(type.getDeclaredConstructors());
        constructors.forEach(constructor -> lines.add(signature("new", constructor)));
        if (!constructors.isEmpty()
                && !type.isRecord()
                && !Modifier.isAbstract(type.getModifiers())) {
            lines.add("concrete");
        }
        boolean extensible =
                !type.isSealed()
                        && !Modifier.isFinal(type.getModifiers())
                        && (type.isInterface() || !constructors.isEmpty());
        if (extensible) {
            lines.add("extensible");
        }
        addSupertypes(type, lines);
        Stream.concat(Stream.of(type.getFields()), accessible(type.getDeclaredFields()).stream())
                .filter(field -> !field.isEnumConstant())
                .forEach(field ->
                        lines.add(
                                Modifier.toString(field.getModifiers())
                                        + " "
                                        + name(field.getGenericType())
                                        + " "
                                        + field.getName()));
        Stream.concat(Stream.of(type.getMethods()), accessible(type.getDeclaredMethods()).stream())
                .forEach(method -> addMethod(method, extensible, lines));
        return lines;
    }

    private static void addMethod(Method method, boolean extensible, Set<String> lines) {
        var erased = method.getName() + names(method.getParameterTypes());
        if (OF_OBJECT.contains(erased)) {
            return;
        }
        if (extensible && Modifier.isAbstract(method.getModifiers())) {
            lines.add(REQUIRES + erased);
        }
        // The JDK's methods follow from the supertypes, and vary with its version.
        if (!method.getDeclaringClass().getName().startsWith("java.")) {
            var prefix = extensible && Modifier.isFinal(method.getModifiers()) ? "final " : "";
            lines.add(
                    prefix
                            + signature(
                                    name(method.getGenericReturnType()) + " " + method.getName(),
                                    method));
        }
    }

    private static void addSupertypes(Class<?> type, Set<String> lines) {
        Stream.concat(
                        Stream.ofNullable(type.getGenericSuperclass()),
                        Stream.of(type.getGenericInterfaces()))
                .forEach(parent -> {
                    var raw =
                            (Class<?>)
                                    (parent instanceof ParameterizedType generic
                                            ? generic.getRawType()
                                            : parent);
                    if (!Set.of(Object.class, Record.class, Enum.class).contains(raw)) {
                        if (isAccessible(raw)) {
                            lines.add("extends " + name(parent));
                        }
                        addSupertypes(raw, lines);
                    }
                });
    }

    private static String signature(String title, Executable member) {
        var thrown = member.getGenericExceptionTypes();
        return modifiers(member.getModifiers())
                + title
                + variables(member.getTypeParameters())
                + names(member.getGenericParameterTypes())
                + (member.isVarArgs() ? " varargs" : "")
                + (thrown.length == 0 ? "" : " throws" + names(thrown));
    }

    private static String variables(TypeVariable<?>[] variables) {
        return Stream.of(variables)
                .map(variable -> "<" + variable.getName() + names(variable.getBounds()) + ">")
                .collect(joining());
    }

    private static String modifiers(int flags) {
        return (Modifier.isProtected(flags) ? "protected " : "")
                + (Modifier.isStatic(flags) ? "static " : "");
    }

    private static <M extends Member> List<M> accessible(M[] members) {
        return Stream.of(members).filter(member -> isAccessible(member.getModifiers())).toList();
    }

    private static boolean isAccessible(Class<?> type) {
        var outer = type.getEnclosingClass();
        return isAccessible(type.getModifiers()) && (outer == null || isAccessible(outer));
    }

    private static boolean isAccessible(int flags) {
        return Modifier.isPublic(flags) || Modifier.isProtected(flags);
    }

    private static String names(Type[] types) {
        return list(Stream.of(types).map(Signatures::name));
    }

    private static String name(Type type) {
        return type.getTypeName().replaceAll("java\\.(lang|util)\\.|dev\\.pileus\\.", "");
    }

    private static String list(Stream<String> items) {
        return items.collect(joining(", ", "(", ")"));
    }
}
