package dev.inlay.component.redis;

import dev.inlay.component.PermanentFailure;
import dev.inlay.error.CommonError;
import dev.inlay.state.StateStoreException;

/** Redis has refused the user name or the password, which waiting does not cure. */
final class LoginRefusedException extends StateStoreException implements PermanentFailure {

    private static final long serialVersionUID = 1L;

    LoginRefusedException(String message, Throwable cause) {
        super(CommonError.INTERNAL, message, cause);
    }

    @Override
    public boolean isPermanent() {
        return true;
    }
}
