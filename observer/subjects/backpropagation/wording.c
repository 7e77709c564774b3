#include "registry/wording.h"

static const struct event_wording events[] = {
    {"Network", "New network", 0,
     "A network with layer sizes {sizes} was created for the {data} data set"},
    {"Multiply", "Multiplication", 0, "Layer {layer} multiplied {a} by {b} and got {product}"},
    {"Example", "Training example", 0,
     "The network started on example {index}, whose class is {label}"},
    {"Layer phase=FORWARD", "Forward pass", 0, "Layer {layer} computed its outputs"},
    {"Layer phase=GRADIENT", "Backward pass", 0,
     "Layer {layer} computed the gradients of its weights"},
    {"Layer", "Layer finished", 0, "Layer {layer} finished the {phase} phase"},
    {"Loss right", "Loss", 0,
     "The network classified the example correctly, with a loss of {loss}"},
    {"Loss", "Loss", 0, "The network misclassified the example, with a loss of {loss}"},
    {"Step", "Training step", 0,
     "Step {step} updated the weights after a batch with a loss of {loss} and an accuracy of "
     "{accuracy as percent}"},
    {"Nudge", "Gradient check", 0,
     "For one parameter of layer {layer}, a finite difference gave the gradient {slope}, and "
     "backpropagation gave {gradient}"},
    {"Batch", "Gradient sample", 0,
     "The network reported the batch of step {step} for the gradient check"},
    {"Trained overflowed", "Training ended", 0,
     "Training ended after {steps update/updates} because a number overflowed"},
    {"Trained", "Training ended", 0,
     "Training ended after {steps update/updates} with a loss of {final_loss}"},
    {"Broken", "Divergence", 0,
     "Training stopped at step {step} because a value became infinite or NaN"},
    {0},
};

static const struct term terms[] = {
    {"Phase.BACK", "error propagation"},
    {"Data.XOR", "XOR"},
    {0},
};

static const struct command_wording commands[] = {
    {"multiply [COUNT]", "advances by this many multiplications"},
    {"phase [COUNT]", "advances by this many phases"},
    {"example [COUNT]", "advances by this many training examples"},
    {"step [COUNT]", "advances by this many training steps"},
    {"nudge [LAYER UNIT INPUT]", "shows how the loss depends on one weight"},
    {"forward [LAYER]", "runs the forward pass, at most up to that layer"},
    {"back [LAYER]", "runs the backward pass, at most down to that layer"},
    {"update [STEPS]", "runs until the weights have been updated this many times"},
    {"train [STEPS]", "trains from the initial weights"},
    {"continue [STEPS]", "trains from the current weights"},
    {"pick EXAMPLE", "uses only this example, counted from 1"},
    {"adjust LAYER UNIT INPUT AMOUNT", "adds the amount to one weight"},
    {0},
};

const struct wording backpropagation_wording = {
    .events = events, .terms = terms, .commands = commands};
