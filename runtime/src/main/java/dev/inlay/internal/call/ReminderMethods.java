package dev.inlay.internal.call;

import java.lang.reflect.Method;

/** Implemented by the dependencies of actors whose reminders are background work. */
public interface ReminderMethods {

    /** What reminders keep of the context in which they are created. */
    StoredContext storedContext();

    /** Asked once for each reminder method. */
    BackgroundMethod reminder(Class<?> actor, Method method);
}
