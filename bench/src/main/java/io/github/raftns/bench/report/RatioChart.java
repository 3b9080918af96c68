package io.github.raftns.bench.report;

import java.util.List;

/** Draws each figure of raftns as a multiple of stock's. The scale is logarithmic, so a half is as long as a double. */
public final class RatioChart {
    private static final int TOP = 84;
    private static final int PITCH = 22;
    private static final int BAR_HEIGHT = 14;
    private static final int STOCK_X = 570;
    private static final int BAR_LENGTH_MAX = 200;

    private RatioChart() {}

    /** Leaves out the rows that have no ratio. */
    public static String svg(List<Row> rows) {
        List<Row> compared = rows.stream()
                .filter(row -> !row.ratio().isEmpty() && Double.isFinite(logarithm(row)))
                .toList();
        double longest =
                compared.stream().mapToDouble(row -> Math.abs(logarithm(row))).reduce(1, Math::max);
        int bottom = TOP + compared.size() * PITCH;
        Svg svg = new Svg();
        svg.begin(
                bottom + PITCH / 2,
                "raftns beside stock NameServers",
                "Multiples of stock's figure, on a logarithmic scale. Less is better.");
        int top = TOP;
        for (Row row : compared) {
            double length = BAR_LENGTH_MAX * logarithm(row) / longest;
            String style = length > 0 ? "failed" : "recovered";
            svg.text("note", Svg.MARGIN, top + 11, row.title().replaceFirst(", [^,]*$", "")); // without the unit
            svg.add(
                    "<rect class='%s' x='%.1f' y='%d' width='%.1f' height='%d'/>",
                    style, STOCK_X + Math.min(0, length), top, Math.abs(length), BAR_HEIGHT);
            svg.text(style, STOCK_X + (length > 0 ? -48 : 8), top + 11, row.ratio() + " x");
            top += PITCH;
        }
        svg.add("<line x1='%1$d' x2='%1$d' y1='%2$d' y2='%3$d'/>", STOCK_X, TOP - 8, bottom);
        svg.add("<text x='%d' y='%d' text-anchor='middle'>stock</text>", STOCK_X, TOP - 14);
        return svg.end();
    }

    private static double logarithm(Row row) {
        return Math.log(
                row.ours().orElseThrow().amount() / row.stock().orElseThrow().amount());
    }
}
