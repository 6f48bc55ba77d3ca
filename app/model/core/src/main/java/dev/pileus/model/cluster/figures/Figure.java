package dev.pileus.model.cluster.figures;

import dev.pileus.model.text.Phrase;

/// A quantity that is measured for an instance.
public enum Figure {
    /// The CPU usage, measured in processors: 1 is one processor in full use.
    CPU(Unit.PROCESSORS),
    MEMORY(Unit.BYTES),
    /// Space used on the root disk.
    DISK(Unit.BYTES),
    RECEIVED(Unit.BYTES_PER_SECOND),
    SENT(Unit.BYTES_PER_SECOND),
    READ(Unit.BYTES_PER_SECOND),
    WRITTEN(Unit.BYTES_PER_SECOND);

    private final Unit unit;

    Figure(Unit unit) {
        this.unit = unit;
    }

    public Unit unit() {
        return unit;
    }

    /// Returns the metric's display name.
    public Phrase title() {
        return switch (this) {
            case CPU -> Phrase.of("figures.cpu");
            case MEMORY -> Phrase.of("figures.memory");
            case DISK -> Phrase.of("figures.disk");
            case RECEIVED -> Phrase.of("figures.received");
            case SENT -> Phrase.of("figures.sent");
            case READ -> Phrase.of("figures.read");
            case WRITTEN -> Phrase.of("figures.written");
        };
    }

    /// The unit in which a metric is measured and formatted.
    public enum Unit {
        PROCESSORS,
        BYTES,
        BYTES_PER_SECOND;

        private static final double LEAST_SHARE = 0.1;
        private static final double LEAST_BYTES = 1024;

        /// Formats a value, such as `35%` or `1.2 MiB/s`.
        public Phrase text(double value) {
            return switch (this) {
                case PROCESSORS -> new Phrase.Told(messages -> messages.quantities().share(value));
                case BYTES -> new Phrase.Bytes(Math.round(value));
                case BYTES_PER_SECOND ->
                        Phrase.of("figures.rate", new Phrase.Bytes(Math.round(value)));
            };
        }

        /// Returns the maximum of a chart's value axis: a round value of at least `peak`, whose
        /// half is also round.
        public double scale(double peak) {
            if (this != PROCESSORS) {
                return doubledUpTo(LEAST_BYTES, peak);
            }
            return peak <= LEAST_SHARE ? LEAST_SHARE : doubledUpTo(0.5, peak);
        }

        private static double doubledUpTo(double start, double peak) {
            double top = start;
            while (top < peak) {
                top *= 2;
            }
            return top;
        }
    }
}
