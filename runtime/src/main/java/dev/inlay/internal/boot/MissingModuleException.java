package dev.inlay.internal.boot;

/** A feature needs a module of Inlay that is not on the class path. */
public final class MissingModuleException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    /**
     * @param feature begins the sentence
     * @param otherCure continues "or"; empty if there is none
     */
    public MissingModuleException(String feature, String artifact, String otherCure) {
        super(feature + " needs a module that the slim starter does not bring. Add the dependency dev.inlay:" + artifact
                + (otherCure.isEmpty() ? "" : ", or " + otherCure) + ".");
    }

    public static MissingModuleException network(String feature) {
        return network(feature, "");
    }

    public static MissingModuleException network(String feature, String otherCure) {
        return new MissingModuleException(feature, "inlay-network", otherCure);
    }
}
