/** A binding and a state store on Azure Blob Storage. */
@NullMarked
package dev.inlay.component.azureblobs.internal;

import org.jspecify.annotations.NullMarked;
