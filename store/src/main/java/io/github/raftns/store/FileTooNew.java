package io.github.raftns.store;

/**
 * Signals that a newer release wrote a file that this one cannot read. The file is not known to be damaged, so it must
 * stay as it is.
 */
public final class FileTooNew extends StoreFault {
    private static final long serialVersionUID = 1L;

    /** @param finding what shows that the file is too new, such as "it has format 3" */
    public FileTooNew(String file, String finding) {
        super(file + " is too new for this release: " + finding
                + "; start the newer release again, or use its ns, and do not recover");
    }
}
