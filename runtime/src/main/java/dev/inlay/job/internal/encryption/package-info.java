/** Encrypts what an application gives to its scheduler, so that no scheduler needs a key. */
@NullMarked
package dev.inlay.job.internal.encryption;

import org.jspecify.annotations.NullMarked;
