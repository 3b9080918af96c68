package io.github.raftns.namesrv.http;

/** Ends a request with a status other than 200 and a message for the caller. */
public final class RequestFailed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;

    private RequestFailed(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    public static RequestFailed badRequest(String message) {
        return new RequestFailed(400, message);
    }

    public static RequestFailed notFound(String message) {
        return new RequestFailed(404, message);
    }

    /** The same request may succeed later. */
    public static RequestFailed unavailable(String message) {
        return new RequestFailed(503, message);
    }

    Response response() {
        return Response.error(status, getMessage());
    }
}
