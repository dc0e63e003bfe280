package dev.inlay.internal.expression;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.projectnessie.cel.Env;
import org.projectnessie.cel.EnvOption;
import org.projectnessie.cel.Program;
import org.projectnessie.cel.checker.Decls;
import org.projectnessie.cel.common.types.BoolT;
import org.projectnessie.cel.common.types.Err;
import org.projectnessie.cel.common.types.NullT;
import org.projectnessie.cel.common.types.ref.Val;

/**
 * The only way to the classes that use the library for CEL, so that nothing else needs it.
 *
 * @param documents what the expression needs of the variables that are JSON
 */
record CelCondition(Program program, Map<String, JsonSelection> documents) implements Condition {

    static Condition parse(String expression, Map<String, Type> variables, String example) {
        Env env = Env.newEnv(EnvOption.declarations(variables.entrySet().stream()
                        .map(variable -> Decls.newVar(
                                variable.getKey(),
                                switch (variable.getValue()) {
                                    case INTEGER -> Decls.Int;
                                    case FIELDS, JSON -> Decls.newMapType(Decls.String, Decls.Dyn);
                                }))
                        .toList()))
                .extend(CelOperators.ENVIRONMENT);
        // Not compile(), which fails with a NullPointerException if the syntax is wrong.
        Env.AstIssuesTuple parsed = env.parse(expression);
        Env.AstIssuesTuple compiled = parsed.hasIssues() ? parsed : env.check(parsed.getAst());
        if (compiled.hasIssues()) {
            throw new IllegalArgumentException(
                    "'" + expression + "' is not an expression over " + enumerate(List.copyOf(variables.keySet()))
                            + ": " + compiled.getIssues().toString().strip());
        }
        // The type of a field is only known when the expression is evaluated.
        if (!List.of(Decls.Bool, Decls.Dyn).contains(compiled.getAst().getResultType())) {
            throw new IllegalArgumentException(
                    "'" + expression + "' is not a boolean expression (expected: a comparison, as " + example + ")");
        }
        Map<String, JsonSelection> documents = new HashMap<>();
        variables.forEach((name, type) -> {
            if (type == Type.JSON) {
                documents.put(name, new JsonSelection());
            }
        });
        new CelReferences(documents).select(compiled.getAst().getExpr());
        return new CelCondition(env.program(compiled.getAst(), CelOperators.PROGRAM), documents);
    }

    private static String enumerate(List<String> names) {
        int last = names.size() - 1;
        return last == 0 ? names.get(0) : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    }

    @Override
    public boolean isTrue(Map<String, ?> variables) {
        Map<String, Object> values = new HashMap<>(variables);
        documents.forEach((name, selection) ->
                values.computeIfPresent(name, (any, json) -> selection.read((byte[]) json, NullT.NullValue)));
        Val result;
        try {
            result = program.eval(values).getVal();
        } catch (RuntimeException e) {
            // The library throws some errors of an expression, as that of an invalid pattern.
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        if (Err.isError(result)) {
            throw new IllegalArgumentException(result.toString());
        }
        if (!(result instanceof BoolT)) {
            throw new IllegalArgumentException(
                    "the result has the type " + result.type().typeName() + " (expected: true or false)");
        }
        return result == BoolT.True;
    }
}
