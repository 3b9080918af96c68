package io.github.raftns.client.cli;

import io.github.raftns.rpc.model.Printable;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * Prints text in aligned columns, two blanks apart. A row is always one line, whatever characters its cells contain.
 */
final class Table {
    private final List<List<String>> rows = new ArrayList<>();
    private final int columns;
    private final int[] widths;
    private boolean hasNewRows;

    Table(String... headers) {
        this(List.of(headers));
    }

    Table(List<String> headers) {
        columns = headers.size();
        widths = new int[columns];
        rows.add(List.copyOf(headers));
    }

    /** One cell a column; an empty one is shown as a dash. */
    void row(Object... cells) {
        row(List.of(cells));
    }

    void row(List<?> cells) {
        if (cells.size() != columns) {
            throw new IllegalArgumentException(cells.size() + " cells in a table of " + columns + " columns");
        }
        List<String> row = new ArrayList<>();
        for (Object cell : cells) {
            String text = Printable.of(String.valueOf(cell));
            row.add(text.isEmpty() ? "-" : text);
        }
        rows.add(row);
        hasNewRows = true;
    }

    boolean hasNewRows() {
        return hasNewRows;
    }

    /** Prints the rows that were added since the last call, the first time with the headers. No column shrinks. */
    void printTo(PrintWriter out) {
        for (List<String> row : rows) {
            for (int i = 0; i < columns; i++) {
                widths[i] = Math.max(widths[i], width(row.get(i)));
            }
        }
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < columns; i++) {
                String cell = row.get(i);
                line.append(cell);
                if (i < columns - 1) {
                    line.append(" ".repeat(widths[i] - width(cell) + 2));
                }
            }
            out.println(line);
        }
        rows.clear();
        hasNewRows = false;
    }

    private static int width(String cell) {
        return cell.codePointCount(0, cell.length());
    }
}
