package dev.inlay.internal.expression;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.projectnessie.cel.relocated.com.google.api.expr.v1alpha1.Expr;

/** Finds the fields of JSON variables that an expression refers to. In doubt, it selects more. */
record CelReferences(Map<String, JsonSelection> variables) {

    /** Selects all that the value of an expression depends on. */
    void select(Expr expression) {
        JsonSelection field = field(expression);
        if (field != null) {
            field.selectWhole();
        }
    }

    /** The field that an expression stands for; null if it is something else, whose operands are then selected. */
    private @Nullable JsonSelection field(Expr expression) {
        switch (expression.getExprKindCase()) {
            case IDENT_EXPR -> {
                return variables.get(expression.getIdentExpr().getName());
            }
            case SELECT_EXPR -> {
                Expr.Select select = expression.getSelectExpr();
                return field(select.getOperand(), select.getField());
            }
            case CALL_EXPR -> call(expression.getCallExpr());
            case LIST_EXPR -> expression.getListExpr().getElementsList().forEach(this::select);
            case STRUCT_EXPR ->
                expression.getStructExpr().getEntriesList().forEach(entry -> {
                    select(entry.getMapKey());
                    select(entry.getValue());
                });
            case COMPREHENSION_EXPR -> {
                Expr.Comprehension loop = expression.getComprehensionExpr();
                List.of(
                                loop.getIterRange(),
                                loop.getAccuInit(),
                                loop.getLoopCondition(),
                                loop.getLoopStep(),
                                loop.getResult())
                        .forEach(this::select);
            }
            default -> {}
        }
        return null;
    }

    private @Nullable JsonSelection field(Expr operand, String name) {
        JsonSelection parent = field(operand);
        return parent == null ? null : parent.field(name);
    }

    private void call(Expr.Call call) {
        if (call.getFunction().equals(CelOperators.HAS)) {
            field(call.getArgs(0), call.getArgs(1).getConstExpr().getStringValue());
        } else {
            select(call.getTarget());
            call.getArgsList().forEach(this::select);
        }
    }
}
