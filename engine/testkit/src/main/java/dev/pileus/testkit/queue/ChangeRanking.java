package dev.pileus.testkit.queue;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;

/// Orders test classes by how close they are to the recent changes.
///
/// A test is close to a file if it names its class, belongs to its package or imports from it. Most
/// long tests reach code only through a window, a command or the REST API, so the words that both
/// sources share count as well: the cosine of their TF-IDF vectors.
final class ChangeRanking {
    private static final Pattern WORD = Pattern.compile("[A-Z]?[a-z]{3,}");

    /// How many occurrences in a source a word of its path stands for.
    private static final int PATH_WEIGHT = 20;

    /// The factor by which a change counts less with each later commit.
    private static final double AGEING = 0.97;

    /// The score below which a test counts as unrelated to the changes.
    private static final double RELATED = 0.4;

    private final List<TestClass> tests;
    private final Map<String, Integer> testsByWord = new HashMap<>();
    private final Map<String, Map<String, Double>> vectors = new HashMap<>();

    ChangeRanking(List<TestClass> tests) {
        this.tests = tests;
        for (var test : tests) {
            words(test.file(), test.source())
                    .keySet()
                    .forEach(word -> testsByWord.merge(word, 1, Integer::sum));
        }
        tests.forEach(test -> vectors.put(test.file(), vector(test.file(), test.source())));
    }

    /// Returns the order of the tests: the related ones, the closest first, and then the others.
    /// Those are shuffled differently for each set of changes, so that all get their turn.
    Comparator<TestClass> orderFor(List<RecentChange> changes) {
        var scores = new HashMap<String, Double>();
        var random = new Random(changes.hashCode());
        tests.forEach(test -> scores.put(test.file(), random.nextDouble(RELATED)));
        for (var change : changes) {
            var similarities = similarities(change);
            for (var test : tests) {
                double score =
                        relevance(test, change, similarities.getOrDefault(test.file(), 0.0))
                                * Math.pow(AGEING, change.age());
                if (score >= RELATED) {
                    scores.merge(test.file(), score, Math::max);
                }
            }
        }
        return Comparator.comparingDouble(test -> -scores.getOrDefault(test.file(), 0.0));
    }

    private static double relevance(TestClass test, RecentChange change, double similarity) {
        if (test.file().equals(change.file())) {
            return 3;
        }
        if (!canAffect(change, test)) {
            return 0;
        }
        double relevance = similarity;
        var changedPackage = change.packageName();
        if (!changedPackage.isEmpty()) {
            boolean inPackage = test.packageName().equals(changedPackage);
            if (test.source().contains("%s.%s;".formatted(changedPackage, change.simpleName()))
                    || (inPackage && test.source().contains(change.simpleName()))) {
                relevance += 1;
            } else if (inPackage || test.source().contains("import " + changedPackage + ".")) {
                relevance += RELATED;
            }
        }
        // The console's tests use the engine, but test little of it.
        return change.file().startsWith("engine/") && test.file().startsWith("app/")
                ? relevance * 0.7
                : relevance;
    }

    private static boolean canAffect(RecentChange change, TestClass test) {
        return test.file().startsWith("app/") || !change.file().matches("(app|ui-fxml|icons)/.*");
    }

    /// Returns the similarity of each test to a changed file, where the most similar one has 1.
    private Map<String, Double> similarities(RecentChange change) {
        var changed = vector(change.file(), change.source());
        var cosines = new HashMap<String, Double>();
        for (var test : tests) {
            if (canAffect(change, test)) {
                var vector = vectors.getOrDefault(test.file(), Map.of());
                changed.forEach((word, weight) ->
                        cosines.merge(
                                test.file(), weight * vector.getOrDefault(word, 0.0), Double::sum));
            }
        }
        double highest = cosines.isEmpty() ? 0 : Collections.max(cosines.values());
        cosines.replaceAll((_, cosine) -> highest > 0 ? cosine / highest : 0);
        return cosines;
    }

    /// Returns a vector of length 1, in which a word weighs more if few tests have it.
    private Map<String, Double> vector(String file, String source) {
        var vector = new HashMap<String, Double>();
        words(file, source)
                .forEach((word, count) -> {
                    double rarity =
                            Math.log(
                                    (double) tests.size()
                                            / testsByWord.getOrDefault(word, tests.size()));
                    vector.put(word, Math.sqrt(count) * rarity);
                });
        double length =
                Math.sqrt(vector.values().stream().mapToDouble(weight -> weight * weight).sum());
        vector.replaceAll((_, weight) -> length > 0 ? weight / length : 0);
        return vector;
    }

    private static Map<String, Integer> words(String file, String source) {
        var counts = new HashMap<String, Integer>();
        count(file.replaceAll(".*/dev/pileus/\\w+/", ""), PATH_WEIGHT, counts);
        count(source.replaceAll("(?m)^import (static )?(?!dev).*", ""), 1, counts);
        return counts;
    }

    private static void count(String text, int weight, Map<String, Integer> counts) {
        for (var words = WORD.matcher(text); words.find(); ) {
            var word = words.group().toLowerCase(Locale.ROOT);
            counts.merge(
                    word.endsWith("s") ? word.substring(0, word.length() - 1) : word,
                    weight,
                    Integer::sum);
        }
    }
}
