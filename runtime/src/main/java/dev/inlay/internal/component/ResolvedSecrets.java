package dev.inlay.internal.component;

import dev.inlay.component.PermanentFailure;
import dev.inlay.internal.support.ErrorMessages;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What a secret store has returned for the references of a resource.
 *
 * @param values by the name of the item
 * @param gaps the references without a value
 */
record ResolvedSecrets(Map<String, String> values, List<Gap> gaps) {

    static final ResolvedSecrets NONE = new ResolvedSecrets(Map.of(), List.of());

    /**
     * A reference without a value.
     *
     * @param problem names item, secret, key and store
     * @param isEmpty whether the store has the secret, with an empty value
     * @param storeFailure why the store has not returned the secret; null if it has answered
     */
    record Gap(
            String item,
            String problem,
            boolean isEmpty,
            @Nullable Throwable storeFailure) {}

    /** Throws for the first missing secret that the caller cannot do without. An empty value is not missing. */
    ResolvedSecrets requiring(Predicate<Gap> isNeeded) {
        for (Gap gap : gaps) {
            if (!gap.isEmpty() && isNeeded.test(gap)) {
                throw new UnresolvedSecretException(gap.problem(), gap.storeFailure(), false);
            }
        }
        return this;
    }

    String problems() {
        return gaps.stream().map(Gap::problem).collect(Collectors.joining("; "));
    }

    /** Adds the gaps to a failure that they may have caused. It is no longer permanent if a secret can still appear. */
    Throwable explain(Throwable failure) {
        if (gaps.isEmpty()) {
            return failure;
        }
        boolean isPermanent = failure instanceof PermanentFailure known
                && known.isPermanent()
                && gaps.stream().allMatch(Gap::isEmpty);
        return new UnresolvedSecretException(
                ErrorMessages.of(failure) + "; probably because " + problems(), failure, isPermanent);
    }

    /** No values, because they are secret. */
    @Override
    public String toString() {
        return values.keySet().toString();
    }

    private static final class UnresolvedSecretException extends RuntimeException implements PermanentFailure {

        private final boolean isPermanent;

        UnresolvedSecretException(String message, @Nullable Throwable cause, boolean isPermanent) {
            super(message, cause);
            this.isPermanent = isPermanent;
        }

        @Override
        public boolean isPermanent() {
            return isPermanent;
        }
    }
}
