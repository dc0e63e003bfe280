/** What the providers share that hold their keys in this process. Those that read JSON Web Keys declare the dependency on Nimbus. */
@NullMarked
package dev.inlay.crypto.internal;

import org.jspecify.annotations.NullMarked;
