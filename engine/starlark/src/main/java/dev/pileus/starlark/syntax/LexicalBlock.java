package dev.pileus.starlark.syntax;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A lexical scope: the variables that a program's top level, a function or a comprehension
/// declares.
final class LexicalBlock {
    private final @Nullable LexicalBlock parent;
    private final Map<String, Integer> slots = new LinkedHashMap<>();

    /// The block whose call frame holds this block's variables: the block itself or, for a
    /// comprehension, the surrounding function or top level.
    private final LexicalBlock owner;

    private int frameSize;

    private LexicalBlock(@Nullable LexicalBlock parent, @Nullable LexicalBlock owner) {
        this.parent = parent;
        this.owner = owner == null ? this : owner;
    }

    static LexicalBlock topLevel() {
        return new LexicalBlock(null, null);
    }

    LexicalBlock function() {
        return new LexicalBlock(this, null);
    }

    LexicalBlock comprehension() {
        return new LexicalBlock(this, owner);
    }

    boolean isTopLevel() {
        return parent == null;
    }

    int frameSize() {
        return frameSize;
    }

    Map<String, Integer> slots() {
        return Collections.unmodifiableMap(slots);
    }

    /// Declares a variable by giving it a slot in the frame, unless this block has already declared
    /// it.
    void declare(String name) {
        slots.computeIfAbsent(name, _ -> owner.frameSize++);
    }

    /// Declares the names that the statements assign, which are visible in the whole block.
    void declareAssigned(List<Stmt> statements) {
        for (var statement : statements) {
            switch (statement) {
                case Stmt.Assign assign -> declareTarget(assign.target());
                case Stmt.Augment augment -> declareTarget(augment.target());
                case Stmt.Load load -> load.names().forEach(this::declareTarget);
                case Stmt.For loop -> {
                    declareTarget(loop.target());
                    declareAssigned(loop.body());
                }
                case Stmt.If conditional -> {
                    conditional.branches().forEach(branch -> declareAssigned(branch.body()));
                    declareAssigned(conditional.otherwise());
                }
                default -> {}
            }
        }
    }

    /// Declares the names on the left of an assignment.
    void declareTarget(Expr target) {
        switch (target) {
            case Expr.Identifier identifier -> declare(identifier.name());
            case Expr.TupleLiteral tuple -> tuple.elements().forEach(this::declareTarget);
            case Expr.ListLiteral list -> list.elements().forEach(this::declareTarget);
            default -> {}
        }
    }

    /// Finds a name in this block or the nearest one around it.
    Optional<Bindings.Variable> find(String name) {
        int hops = 0;
        for (var block = this; block != null; block = block.parent) {
            var slot = block.slots.get(name);
            if (slot != null) {
                return Optional.of(new Bindings.Variable(hops, slot, block.isTopLevel()));
            }
            hops += block.owner.equals(block) ? 1 : 0;
        }
        return Optional.empty();
    }

    /// Returns the names of this block and of those around it.
    List<String> visibleNames() {
        var names = new ArrayList<String>();
        for (var block = this; block != null; block = block.parent) {
            names.addAll(block.slots.keySet());
        }
        return names;
    }
}
