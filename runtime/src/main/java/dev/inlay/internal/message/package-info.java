/** Headers, bodies and verbs of the requests between applications. */
@NullMarked
package dev.inlay.internal.message;

import org.jspecify.annotations.NullMarked;
