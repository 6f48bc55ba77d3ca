package dev.pileus.starlark.value;

import dev.pileus.starlark.source.Spelling;
import dev.pileus.starlark.source.StarlarkException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// A call of a [BuiltinFunction], which matches the arguments to the function's parameters.
public record BuiltinCall(String name, CallArguments arguments) {
    /// Returns the error `NAME: message`.
    public StarlarkException error(String message) {
        return StarlarkException.failure(name + ": " + message);
    }

    /// Runs an action and returns its result. An evaluation error gets the built-in function's name
    /// before its message.
    public Value named(Supplier<Value> action) {
        return StarlarkException.prefixing(name + ": ", action);
    }

    /// Runs an action that has no result, and returns `None`. An evaluation error gets the built-in
    /// function's name before its message.
    public Value perform(Runnable action) {
        return named(() -> {
            action.run();
            return NoneValue.NONE;
        });
    }

    /// Returns the only argument, which must be positional.
    public Value single() {
        return positional(1, 1).get(0);
    }

    /// Accepts from `least` to `most` positional arguments, and no keywords.
    public BoundArguments positional(int least, int most) {
        if (!arguments.keywords().isEmpty()) {
            throw error("unexpected keyword arguments");
        }
        int count = arguments.positional().size();
        if (count < least || count > most) {
            var bound = count < least ? "at least " + least : "at most " + most;
            throw error(
                    "got "
                            + count
                            + " arguments, want "
                            + (least == most ? String.valueOf(least) : bound));
        }
        return new BoundArguments(name, List.of(), byIndex());
    }

    /// Binds the call's arguments to the named parameters, by position or by keyword.
    ///
    /// @param required how many of the first parameters must be given
    public BoundArguments bind(int required, String... parameters) {
        var names = List.of(parameters);
        if (arguments.positional().size() > names.size()) {
            throw error(
                    "got "
                            + arguments.positional().size()
                            + " arguments, want at most "
                            + names.size());
        }
        var values = byIndex();
        for (var keyword : arguments.keywords()) {
            int index = names.indexOf(keyword.name());
            if (index < 0) {
                throw error(
                        "unexpected keyword argument \""
                                + keyword.name()
                                + "\""
                                + Spelling.hint(keyword.name(), names, ""));
            }
            if (values.put(index, keyword.value()) != null) {
                throw error("got multiple values for keyword argument \"" + keyword.name() + "\"");
            }
        }
        for (int i = 0; i < required; i++) {
            if (!values.containsKey(i)) {
                throw error("missing argument for " + names.get(i));
            }
        }
        return new BoundArguments(name, names, values);
    }

    /// Binds the call's keyword arguments to the named optional parameters, and leaves positional
    /// arguments to the caller.
    public BoundArguments keywords(String... parameters) {
        var keywords = new CallArguments(arguments.position(), List.of(), arguments.keywords());
        return new BuiltinCall(name, keywords).bind(0, parameters);
    }

    private Map<Integer, Value> byIndex() {
        var values = new HashMap<Integer, Value>();
        arguments.positional().forEach(value -> values.put(values.size(), value));
        return values;
    }
}
