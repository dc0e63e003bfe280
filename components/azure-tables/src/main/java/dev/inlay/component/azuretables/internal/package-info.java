/** A state store on Azure Table Storage. */
@NullMarked
package dev.inlay.component.azuretables.internal;

import org.jspecify.annotations.NullMarked;
