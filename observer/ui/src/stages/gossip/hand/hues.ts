// The walkthrough's colors for what a message achieved.
export const hues = {
    new: 'var(--k-data)',
    duplicate: 'var(--edge)',
    lost: 'var(--fault)',
    repaired: 'var(--k-request)',
};
